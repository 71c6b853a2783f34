// ArchiveInput reads stdin and decompresses it.
//
// It is a separate layer below the tar reader, so that the input can be read to its very end. The
// tar reader stops at the end mark of the tar, and libarchive does not verify gzip's checksum.
#pragma once

#include <zlib.h>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

struct archive;

namespace meseta {

using LibraryReader = std::unique_ptr<::archive, int (*)(::archive*)>;

class ArchiveInput {
 public:
  explicit ArchiveInput(bool may_be_compressed);
  ArchiveInput(const ArchiveInput&) = delete;
  ArchiveInput& operator=(const ArchiveInput&) = delete;
  ~ArchiveInput();

  // Returns the next part of the input, which is valid until the next call. Returns an empty part
  // at the end of the input and after a failure.
  [[nodiscard]] std::string_view next();

  [[nodiscard]] const std::optional<std::string>& failure() const { return failure_; }
  [[nodiscard]] bool ended() const { return ended_; }
  [[nodiscard]] std::uint64_t bytes() const { return bytes_; }
  // Returns the number of bytes read so far, not counting trailing zero bytes.
  [[nodiscard]] std::uint64_t bytes_before_zeros() const { return bytes_before_zeros_; }
  // Returns the first 128 bytes of the input, or fewer if fewer have been read.
  [[nodiscard]] const std::string& head() const { return head_; }
  // Returns the last 128 bytes that have been read, or fewer if fewer have been read.
  [[nodiscard]] const std::string& tail() const { return tail_; }

 private:
  [[nodiscard]] std::string_view read_stdin();
  [[nodiscard]] std::string_view decompress();

  std::vector<char> buffer_;
  gzFile gzip_ = nullptr;  // Decompresses gzip, and passes any other input through unchanged.
  LibraryReader library_reader_;
  bool begun_ = false;
  bool ended_ = false;
  std::optional<std::string> failure_;
  std::uint64_t bytes_ = 0;
  std::uint64_t bytes_before_zeros_ = 0;
  std::string head_;
  std::string tail_;
};

}  // namespace meseta
