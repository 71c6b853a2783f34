// FileReader is where scenarios and traces are read from. Files can be compressed by gzip, which is
// recognized by their first two bytes. Texts are returned in UTF-8.
#pragma once

#include <cstddef>
#include <string>

#include "engine/base/result.hpp"

namespace meseta {

// Largest file, before and after unpacking.
inline constexpr std::size_t kFileBytesMax = std::size_t{1} << 30U;

// Unpacks gzip data, also of several members. Returns text unchanged. Archives, data compressed by
// other programs, and data that are damaged, cut off or larger than `bytes_max` after unpacking are
// an error.
[[nodiscard]] Result<std::string> unpacked(std::string bytes,
                                           std::size_t bytes_max = kFileBytesMax);

// The path without `.` and `..`, unless that is another file, as it can be behind a symbolic link.
[[nodiscard]] std::string shortened_path(const std::string& path);

// Errors say what is wrong and what is expected, without a place in the scenario.
class FileReader {
 public:
  FileReader() = default;
  FileReader(const FileReader&) = delete;
  FileReader& operator=(const FileReader&) = delete;
  virtual ~FileReader() = default;

  [[nodiscard]] virtual Result<std::string> read(const std::string& path) = 0;
};

class DiskFiles final : public FileReader {
 public:
  [[nodiscard]] Result<std::string> read(const std::string& path) override;
};

}  // namespace meseta
