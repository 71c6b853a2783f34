// NewFile writes a file into the sandbox or into the cache.
//
// The file is written under a temporary name in its folder. When it is complete, commit() gives it
// its final name, replacing any existing file. Symbolic links in the path are never followed,
// because an unpacked archive may have created them.
#pragma once

#include <fcntl.h>

#include <cstdint>
#include <string>
#include <string_view>

#include "backends/linux/io/os/descriptor.hpp"
#include "engine/base/result.hpp"

namespace meseta {

inline std::unexpected<Refusal> refuse_larger_than(std::int64_t bytes_max) {
  return refuse("larger than " + std::to_string(bytes_max) + " bytes");
}

class NewFile {
 public:
  // `root` is a descriptor of the folder to which the name passed to create() is relative.
  explicit NewFile(std::int64_t bytes_max, int root = AT_FDCWD)
      : bytes_max_(bytes_max), root_(root) {}
  NewFile(const NewFile&) = delete;
  NewFile& operator=(const NewFile&) = delete;
  ~NewFile();

  // Creates the temporary file and any missing parent folders. `name` must be a path below `root`,
  // without `..`.
  [[nodiscard]] Result<void> create(const std::string& name, bool executable);
  [[nodiscard]] Result<void> write(std::string_view data);
  [[nodiscard]] Result<void> clear();
  [[nodiscard]] Result<void> commit();

  // Returns the file's descriptor, which is open for both reading and writing.
  [[nodiscard]] int descriptor() const { return file_.get(); }
  [[nodiscard]] std::int64_t size() const { return size_; }

 private:
  std::int64_t bytes_max_;
  int root_;
  std::int64_t size_ = 0;
  Descriptor folder_;
  Descriptor file_;
  std::string name_;  // The final name of the file within its folder.
  // The name of the file until commit() renames it. It is empty afterwards.
  std::string temporary_;
};

}  // namespace meseta
