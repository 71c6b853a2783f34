#include "text/text_stream.hpp"

#include <zlib.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

#include "engine/base/try.hpp"
#include "text/file.hpp"
#include "text/input_file.hpp"
#include "text/text_encoding.hpp"

namespace meseta {

TextStream::TextStream(std::string text) : buffer_(std::move(text)), end_(buffer_.size()) {
  buffer_.resize(end_ + kPadding);
}

Result<TextStream> TextStream::open(const std::string& path) {
  const int input = open_input(path);
  gzFile file = input < 0 ? nullptr : gzdopen(input, "rb");
  if (file == nullptr) {
    if (input >= 0) ::close(input);
    return refuse("cannot read " + path + ": " + std::strerror(errno) +
                  "; expected a readable file");
  }
  TextStream stream("");
  stream.file_.reset(file, gzclose);
  stream.more();
  if (stream.view().starts_with("\xEF\xBB\xBF")) stream.consume(3);
  const bool wide = stream.view().starts_with("\xFF\xFE") || stream.view().starts_with("\xFE\xFF");
  if (stream.file_ && !wide) return stream;
  auto whole = std::move(stream).rest();
  if (!whole) return refuse("cannot read " + path + ": " + whole.error().message);
  return TextStream(*std::move(whole));
}

bool TextStream::more() {
  constexpr int kPiece = 1 << 20;
  if (!file_) return false;
  if (begin_ > 0) std::memmove(buffer_.data(), buffer_.data() + begin_, end_ - begin_);
  end_ -= std::exchange(begin_, 0);
  buffer_.resize(std::max(buffer_.size(), end_ + kPiece + kPadding));
  const int got = std::max(0, gzread(file_.get(), buffer_.data() + end_, kPiece));
  end_ += static_cast<std::size_t>(got);
  int status = Z_OK;
  gzerror(file_.get(), &status);
  if (status == Z_ERRNO) {
    error_ = Refusal{std::string(std::strerror(errno)) + "; expected a readable file"};
  } else if (status != Z_OK) {
    error_ =
        Refusal{std::string("the gzip file is ") + (status == Z_BUF_ERROR ? "cut off" : "damaged") +
                "; expected a complete file"};
  } else if (end_ > kFileBytesMax) {
    error_ = Refusal{"the file is too large; expected at most " + std::to_string(kFileBytesMax) +
                     " bytes"};
  }
  if (error_ || got < kPiece) file_.reset();
  return got > 0 && !error_;
}

Result<std::string> TextStream::rest() && {
  while (more()) {
  }
  if (error_) return std::unexpected(*error_);
  buffer_.resize(end_);
  buffer_.erase(0, begin_);
  auto text = unpacked(std::move(buffer_));
  TRY(text);
  return utf8_text(*std::move(text));
}

}  // namespace meseta
