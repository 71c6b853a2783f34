// MappedFile is a file that is mapped into memory for reading.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "engine/base/result.hpp"

namespace meseta::cli {

class MappedFile {
 public:
  // Maps the file at `path`. Returns an error if it cannot be read or is not a regular file.
  [[nodiscard]] static Result<std::unique_ptr<MappedFile>> open(const std::string& path);
  MappedFile(const MappedFile&) = delete;
  MappedFile& operator=(const MappedFile&) = delete;
  ~MappedFile();

  [[nodiscard]] std::string_view bytes() const { return bytes_; }

 private:
  explicit MappedFile(std::string_view bytes) : bytes_(bytes) {}

  std::string_view bytes_;  // The mapped memory. If the file is empty, nothing is mapped.
};

}  // namespace meseta::cli
