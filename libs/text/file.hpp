// FileReader is the interface through which scenarios and traces are read. A file may be compressed
// with gzip, which is recognized by its first two bytes. The text is returned in UTF-8.
#pragma once

#include <cstddef>
#include <string>

#include "engine/base/result.hpp"

namespace meseta {

// The maximum size of a file, both before and after decompression.
inline constexpr std::size_t kFileBytesMax = std::size_t{1} << 30U;

// Decompresses gzip data, which may consist of several members. Data that are not compressed are
// returned unchanged. Returns an error for archives, for other compression formats, and for gzip
// data that are damaged, truncated, or larger than `bytes_max` after decompression.
[[nodiscard]] Result<std::string> unpacked(std::string bytes,
                                           std::size_t bytes_max = kFileBytesMax);

// Returns the path with its `.` and `..` components resolved. Returns the path unchanged if the
// shorter path would name a different file, which can happen with symbolic links.
[[nodiscard]] std::string normalized_path(const std::string& path);

// Reads whole files. Error messages say what is wrong and what is expected, but do not include a
// position in the scenario.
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
