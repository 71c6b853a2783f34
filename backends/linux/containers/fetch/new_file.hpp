// NewFile writes a file into the sandbox or into the cache.
//
// The file is written under a temporary name in its folder, and gets its name when it is complete.
// It replaces an older one. No link on the path is followed, since an archive may have brought it.
#pragma once

#include <fcntl.h>

#include <cstdint>
#include <string>
#include <string_view>

#include "backends/linux/io/os/descriptor.hpp"
#include "engine/base/result.hpp"

namespace meseta {

inline tl::unexpected<Refusal> refuse_larger_than(std::int64_t bytes_max) {
  return refuse("larger than " + std::to_string(bytes_max) + " bytes");
}

class NewFile {
 public:
  // `root`: descriptor of the folder that names begin from.
  explicit NewFile(std::int64_t bytes_max, int root = AT_FDCWD)
      : bytes_max_(bytes_max), root_(root) {}
  NewFile(const NewFile&) = delete;
  NewFile& operator=(const NewFile&) = delete;
  ~NewFile();

  // `name`: a path below `root`, without `..`. Missing folders are made.
  [[nodiscard]] Result<void> create(const std::string& name, bool executable);
  [[nodiscard]] Result<void> write(std::string_view data);
  [[nodiscard]] Result<void> clear();
  [[nodiscard]] Result<void> appear();

  // Open for reading, too.
  [[nodiscard]] int descriptor() const { return file_.get(); }
  [[nodiscard]] std::int64_t size() const { return size_; }

 private:
  std::int64_t bytes_max_;
  int root_;
  std::int64_t size_ = 0;
  Descriptor folder_;
  Descriptor file_;
  std::string name_;       // In its folder.
  std::string temporary_;  // Its name until it appears.
};

}  // namespace meseta
