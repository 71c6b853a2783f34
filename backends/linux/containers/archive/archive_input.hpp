// ArchiveInput is the bytes of stdin, without their compression.
//
// The reader of a tar stops at its end, and libarchive does not check the sum of gzip. So this is a
// layer of its own, which can be read to its end.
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

  // Valid until the next call. Empty: the end, or a failure.
  [[nodiscard]] std::string_view next();

  [[nodiscard]] const std::optional<std::string>& failure() const { return failure_; }
  [[nodiscard]] bool ended() const { return ended_; }
  [[nodiscard]] std::uint64_t bytes() const { return bytes_; }
  // The same without the zeros at their end.
  [[nodiscard]] std::uint64_t bytes_before_zeros() const { return bytes_before_zeros_; }
  [[nodiscard]] const std::string& head() const { return head_; }  // The first few bytes.
  [[nodiscard]] const std::string& tail() const { return tail_; }  // The last 128.

 private:
  [[nodiscard]] std::string_view read_stdin();
  [[nodiscard]] std::string_view decompress();

  std::vector<char> buffer_;
  gzFile gzip_ = nullptr;  // It passes on what is not gzip.
  LibraryReader others_;
  bool begun_ = false;
  bool ended_ = false;
  std::optional<std::string> failure_;
  std::uint64_t bytes_ = 0;
  std::uint64_t bytes_before_zeros_ = 0;
  std::string head_;
  std::string tail_;
};

}  // namespace meseta
