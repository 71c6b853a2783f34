// TemporaryFolder is the folder for a cluster that lives only as long as one command. The
// destructor removes the folder and everything in it.
#pragma once

#include <memory>
#include <string>
#include <utility>

#include "engine/base/result.hpp"

namespace meseta {

class TemporaryFolder {
 public:
  // Creates a new folder in TMPDIR. Only the current user can list it, but tasks of other users can
  // still reach their sandboxes inside it.
  [[nodiscard]] static Result<std::unique_ptr<TemporaryFolder>> make(
      const std::string& prefix = "meseta-");
  ~TemporaryFolder();
  TemporaryFolder(const TemporaryFolder&) = delete;
  TemporaryFolder& operator=(const TemporaryFolder&) = delete;

  [[nodiscard]] const std::string& path() const { return path_; }

 private:
  explicit TemporaryFolder(std::string path) : path_(std::move(path)) {}

  std::string path_;
};

}  // namespace meseta
