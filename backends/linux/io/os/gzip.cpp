#include "backends/linux/io/os/gzip.hpp"

#include <zlib.h>

#include <algorithm>

#include "engine/base/check.hpp"

namespace meseta {

bool accepts_gzip(std::string_view header) {
  while (!header.empty()) {
    std::string item(header.substr(0, header.find(',')));
    header.remove_prefix(std::min(header.size(), item.size() + 1));
    std::erase(item, ' ');
    const std::string_view name = std::string_view(item).substr(0, item.find(';'));
    if (name != "gzip" && name != "*") continue;
    // A weight of 0, which may also be written as 0.000, means that the client does not accept
    // gzip.
    const std::size_t weight = item.find(";q=");
    return weight == std::string::npos ||
           item.find_first_of("123456789", weight) != std::string::npos;
  }
  return false;
}

Gzip::Gzip()
    : stream_(new z_stream_s{}, [](z_stream_s* stream) {
        deflateEnd(stream);
        delete stream;
      }) {
  constexpr int kGzip = 15 + 16;  // 15 selects the largest window, and 16 the gzip format.
  constexpr int kMemory = 8;      // zlib's default memory level.
  CHECK(deflateInit2(stream_.get(), Z_BEST_SPEED, Z_DEFLATED, kGzip, kMemory, Z_DEFAULT_STRATEGY) ==
        Z_OK);
}

std::string Gzip::add(const std::string& part, bool last) {
  constexpr std::size_t kRoom = 64U << 10U;
  stream_->next_in = reinterpret_cast<Bytef*>(const_cast<char*>(part.data()));
  stream_->avail_in = static_cast<uInt>(part.size());
  std::string compressed;
  do {
    const std::size_t size = compressed.size();
    compressed.resize(size + kRoom);
    stream_->next_out = reinterpret_cast<Bytef*>(compressed.data() + size);
    stream_->avail_out = kRoom;
    CHECK(deflate(stream_.get(), last ? Z_FINISH : Z_NO_FLUSH) != Z_STREAM_ERROR);
    compressed.resize(compressed.size() - stream_->avail_out);
  } while (stream_->avail_out == 0);
  return compressed;
}

const std::string& GzipPart::compressed(const std::string& part, bool last) {
  if (ready_) return bytes_;
  const std::lock_guard lock(mutex_);
  if (ready_) return bytes_;
  bytes_ = whole_->add(part, last);
  bytes_.shrink_to_fit();
  ready_ = true;
  return bytes_;
}

}  // namespace meseta
