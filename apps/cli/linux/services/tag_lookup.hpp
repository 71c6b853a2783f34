// TagLookup runs meseta-pull in the background to ask an image registry for the digest of a tag.
// The program uses the user's Docker logins and proxy settings.
#pragma once

#include <string>

#include "backends/linux/io/os/descriptor.hpp"
#include "engine/base/result.hpp"
#include "planning/run/stopwatch.hpp"

namespace meseta::cli {

class TagLookup {
 public:
  // Starts the lookup. `registry` is used if the name `image` does not include a registry.
  TagLookup(const std::string& image, const std::string& registry);

  // Waits for the digest, at most until `timeout` after the lookup started. It must be called
  // exactly once.
  [[nodiscard]] Result<std::string> finish(Duration timeout) const;
  [[nodiscard]] Duration age() const { return started_.elapsed(); }

 private:
  Descriptor output_;
  Result<int> process_;
  planning::Stopwatch started_;
};

}  // namespace meseta::cli
