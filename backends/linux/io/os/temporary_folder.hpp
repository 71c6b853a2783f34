// TemporaryFolder: the folder of a cluster that ends with its command. The destructor removes it
// and all its content.
#pragma once

#include <memory>
#include <string>
#include <utility>

#include "engine/base/result.hpp"

namespace meseta {

class TemporaryFolder {
 public:
  // In TMPDIR. Only this user can list it, but tasks of other users can reach their sandboxes in
  // it.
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
