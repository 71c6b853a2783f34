// Gzip compresses HTTP responses for clients that accept the gzip encoding.
#pragma once

#include <atomic>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <utility>

struct z_stream_s;

namespace meseta {

// Returns true if an `Accept-Encoding` header, such as `gzip, deflate;q=0.5`, allows gzip.
[[nodiscard]] bool accepts_gzip(std::string_view header);

// Compresses one text that is passed in parts. It is tuned for speed rather than for small output.
class Gzip {
 public:
  Gzip();

  // Compresses `part`, and returns the compressed bytes that are ready so far, which may be none.
  // If `last` is true, returns all remaining bytes.
  [[nodiscard]] std::string add(const std::string& part, bool last);

 private:
  std::unique_ptr<z_stream_s, void (*)(z_stream_s*)> stream_;
};

// GzipPart is one part of a text that several clients receive. The part is compressed only once,
// for the first client that asks. Each client must ask for all parts of the text, in order. The
// class is thread-safe.
class GzipPart {
 public:
  explicit GzipPart(std::shared_ptr<Gzip> whole) : whole_(std::move(whole)) {}

  [[nodiscard]] const std::string& compressed(const std::string& part, bool last);
  // Returns true if the part is already compressed, so that compressed() returns immediately.
  [[nodiscard]] bool ready() const { return ready_; }

 private:
  std::shared_ptr<Gzip> whole_;
  std::mutex mutex_;
  std::atomic<bool> ready_ = false;
  std::string bytes_;
};

}  // namespace meseta
