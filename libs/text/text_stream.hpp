// TextStream reads a text piece by piece, so that the text does not have to fit into memory. It
// accepts the same compression and encodings as DiskFiles.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "engine/base/result.hpp"

struct gzFile_s;

namespace meseta {

class TextStream {
 public:
  // The number of bytes after the end of view() that are safe to read. simdjson needs this padding.
  static constexpr std::size_t kPadding = 64;

  explicit TextStream(std::string text);
  // Opens the file and reads its first piece, which has up to 1 MiB.
  [[nodiscard]] static Result<TextStream> open(const std::string& path);

  // Returns the text that has been read and not consumed yet. The view is valid until the next call
  // of more().
  [[nodiscard]] std::string_view view() const { return {buffer_.data() + begin_, end_ - begin_}; }
  void consume(std::size_t bytes) { begin_ += bytes; }
  // Reads the next piece and appends it to view(). Returns false at the end of the text, and after
  // an error.
  bool more();
  // Returns the error that ended the text early, or nothing if there was no error.
  [[nodiscard]] const std::optional<Refusal>& error() const { return error_; }
  // Reads to the end and returns all text that is not consumed yet. Returns an error if that is
  // more than kFileBytesMax.
  [[nodiscard]] Result<std::string> rest() &&;

 private:
  std::shared_ptr<gzFile_s> file_;
  std::string buffer_;
  std::size_t begin_ = 0;
  std::size_t end_;
  std::optional<Refusal> error_;
};

}  // namespace meseta
