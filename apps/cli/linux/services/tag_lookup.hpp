// A TagLookup is a run of meseta-pull that asks a registry for the digest of a tag. It has the
// logins and the proxies of the user.
#pragma once

#include <string>

#include "backends/linux/io/os/descriptor.hpp"
#include "engine/base/result.hpp"
#include "planning/run/stopwatch.hpp"

namespace meseta::cli {

class TagLookup {
 public:
  // `registry`: of names without one.
  TagLookup(const std::string& image, const std::string& registry);

  // Waits for the digest, until `timeout` after the start. It must be called once.
  [[nodiscard]] Result<std::string> finish(Duration timeout) const;
  [[nodiscard]] Duration age() const { return started_.elapsed(); }

 private:
  Descriptor output_;
  Result<int> process_;
  planning::Stopwatch started_;
};

}  // namespace meseta::cli
