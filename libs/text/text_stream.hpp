// TextStream is a text that is read piece by piece, so that it need not fit into memory. A file can
// have the compression and the encodings that DiskFiles reads.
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
  // So many bytes behind view() can be read, as simdjson does.
  static constexpr std::size_t kPadding = 64;

  explicit TextStream(std::string text);
  // Reads the first piece, of 1 MiB.
  [[nodiscard]] static Result<TextStream> open(const std::string& path);

  // What has been read and not consumed. It is valid until more().
  [[nodiscard]] std::string_view view() const { return {buffer_.data() + begin_, end_ - begin_}; }
  void consume(std::size_t bytes) { begin_ += bytes; }
  // Makes view() longer. False at the end, and after an error.
  bool more();
  // Why the text has ended too early.
  [[nodiscard]] const std::optional<Refusal>& error() const { return error_; }
  // All that is not consumed, up to kFileBytesMax.
  [[nodiscard]] Result<std::string> rest() &&;

 private:
  std::shared_ptr<gzFile_s> file_;
  std::string buffer_;
  std::size_t begin_ = 0;
  std::size_t end_;
  std::optional<Refusal> error_;
};

}  // namespace meseta
