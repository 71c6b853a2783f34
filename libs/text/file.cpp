#include "text/file.hpp"

#include <zlib.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <memory>
#include <string_view>
#include <utility>

#include "text/input_file.hpp"
#include "text/text_encoding.hpp"

namespace meseta {

namespace {

constexpr std::size_t kChunk = std::size_t{1} << 18U;
constexpr int kGzipWindow = 15 + 16;  // The largest window, with a gzip header.

struct CloseFile {
  void operator()(std::FILE* file) const { std::fclose(file); }
};

// Owns a zlib stream, and calls inflateEnd() when it is destroyed.
class Inflater {
 public:
  Inflater() { ready_ = inflateInit2(&stream, kGzipWindow) == Z_OK; }
  Inflater(const Inflater&) = delete;
  Inflater& operator=(const Inflater&) = delete;
  ~Inflater() {
    if (ready_) inflateEnd(&stream);
  }
  [[nodiscard]] bool ready() const { return ready_; }

  z_stream stream{};

 private:
  bool ready_ = false;
};

bool is_gzip(const std::string& bytes) { return bytes.starts_with("\x1f\x8b"); }

// Estimates the decompressed size from the size field at the end of a gzip file. That field covers
// only the last member and may be wrong, so the result is limited by the highest ratio that deflate
// can reach.
std::size_t unpacked_size(const std::string& bytes) {
  constexpr std::size_t kRatioMax = 1032;
  std::size_t size = 0;
  for (std::size_t i = 1; i <= std::min<std::size_t>(4, bytes.size()); ++i) {
    size = size << 8U | static_cast<unsigned char>(bytes[bytes.size() - i]);
  }
  return std::min(size, bytes.size() * kRatioMax);
}

// A file format that is recognized only to give a helpful error message.
struct OtherFormat {
  std::size_t offset;
  std::string_view magic;
  const char* description;
  const char* expected;
};

constexpr OtherFormat kOtherFormats[] = {
    {1, "7zXZ", "compressed by xz", "text or gzip, so unpack it with unxz"},
    {4, "1AY&SY", "compressed by bzip2", "text or gzip, so unpack it with bunzip2"},
    {0, "\x28\xb5\x2f\xfd", "compressed by zstd", "text or gzip, so unpack it with unzstd"},
    {0, "\x1f\x9d", "compressed by compress", "text or gzip, so unpack it with uncompress"},
    {0, "7z\xbc\xaf\x27\x1c", "a 7z archive", "the extracted file"},
    {0, "PK\x03\x04", "a zip archive or a workbook",
     "the extracted file, or the table saved as CSV"},
    {257, "ustar", "a tar archive", "the extracted file"},
};

Result<std::string> refuse_other_formats(std::string text) {
  for (const OtherFormat& format : kOtherFormats) {
    if (text.size() < format.offset ||
        !std::string_view(text).substr(format.offset).starts_with(format.magic)) {
      continue;
    }
    return refuse(std::string("the file is ") + format.description + "; expected " +
                  format.expected);
  }
  return text;
}

std::string too_large_message(std::size_t bytes_max) {
  return "the file is too large; expected at most " + std::to_string(bytes_max) + " bytes";
}

}  // namespace

Result<std::string> unpacked(std::string bytes, std::size_t bytes_max) {
  if (!is_gzip(bytes)) return refuse_other_formats(std::move(bytes));
  Inflater inflater;
  if (!inflater.ready())
    return refuse("there is not enough memory to unpack it; expected a smaller file");
  z_stream& stream = inflater.stream;
  stream.next_in = reinterpret_cast<Bytef*>(bytes.data());
  stream.avail_in = static_cast<uInt>(bytes.size());

  std::string out;
  out.reserve(std::min(unpacked_size(bytes), bytes_max) + kChunk);
  for (;;) {
    const std::size_t used = out.size();
    if (used > bytes_max) return refuse(too_large_message(bytes_max));
    out.resize(used + kChunk);
    stream.next_out = reinterpret_cast<Bytef*>(out.data() + used);
    stream.avail_out = static_cast<uInt>(kChunk);
    const int status = inflate(&stream, Z_NO_FLUSH);
    out.resize(used + kChunk - stream.avail_out);
    if (status == Z_STREAM_END) {
      if (stream.avail_in == 0) break;
      if (inflateReset(&stream) != Z_OK)
        return refuse("the gzip file cannot be unpacked; expected a file created by gzip");
    } else if (status == Z_BUF_ERROR ||
               (status == Z_OK && stream.avail_in == 0 && stream.avail_out > 0)) {
      return refuse("the gzip file is cut off; expected a complete file");
    } else if (status != Z_OK) {
      return refuse("the gzip file is damaged; expected a complete file");
    }
  }
  if (out.size() > bytes_max) return refuse(too_large_message(bytes_max));
  return refuse_other_formats(std::move(out));
}

std::string normalized_path(const std::string& path) {
  namespace fs = std::filesystem;
  const fs::path shorter = fs::path(path).lexically_normal();
  std::error_code ignored;
  const bool differs = fs::exists(path, ignored) && !fs::equivalent(path, shorter, ignored);
  return differs ? path : shorter.string();
}

Result<std::string> DiskFiles::read(const std::string& path) {
  return read_input(path, kFileBytesMax);
}

Result<std::string> read_input(const std::string& path, std::size_t bytes_max) {
  const auto refuse_with = [&](int error) {
    return refuse("cannot read " + path + ": " + std::strerror(error) +
                  "; expected a readable file");
  };
  const int input = open_input(path);
  if (input < 0) return refuse_with(errno);
  const std::unique_ptr<std::FILE, CloseFile> file(::fdopen(input, "rb"));
  if (!file) {
    ::close(input);
    return refuse_with(errno);
  }
  std::string bytes;
  // Reserve the memory in advance, because a string that grows temporarily needs twice its size.
  // The size of a pipe is unknown.
  std::error_code unknown;
  const std::uintmax_t size = std::filesystem::file_size(path, unknown);
  if (!unknown) bytes.reserve(std::min<std::uintmax_t>(size, bytes_max) + kChunk);
  for (;;) {
    const std::size_t used = bytes.size();
    // If large input has an unknown size, reserve the whole limit at once. Endless input then takes
    // only a little more memory than the limit.
    if (unknown && used > bytes_max / 16 && bytes_max < kFileBytesMax)
      bytes.reserve(bytes_max + kChunk);
    if (used > bytes_max) return refuse(path + ": " + too_large_message(bytes_max));
    bytes.resize(used + kChunk);
    const std::size_t got = std::fread(bytes.data() + used, 1, kChunk, file.get());
    bytes.resize(used + got);
    if (got == kChunk) continue;
    if (std::ferror(file.get()) != 0) return refuse_with(errno);
    break;
  }
  auto content = unpacked(std::move(bytes), bytes_max);
  if (!content) return refuse(path + ": " + content.error().message);
  return utf8_text(*std::move(content));
}

}  // namespace meseta
