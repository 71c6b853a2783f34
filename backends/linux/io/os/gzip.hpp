// Gzip compresses answers for clients that accept it.
#pragma once

#include <atomic>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <utility>

struct z_stream_s;

namespace meseta {

// Reads an `Accept-Encoding` header, such as `gzip, deflate;q=0.5`.
[[nodiscard]] bool accepts_gzip(std::string_view header);

// Compresses one text in parts. It prefers speed to size.
class Gzip {
 public:
  Gzip();

  // Returns the compressed bytes that are ready, which may be none. The last part returns the rest.
  [[nodiscard]] std::string add(const std::string& part, bool last);

 private:
  std::unique_ptr<z_stream_s, void (*)(z_stream_s*)> stream_;
};

// A part of a text that several clients get. It is compressed once, for the first of them. Each
// client must ask for all parts of the text, in order. Thread-safe.
class GzipPart {
 public:
  explicit GzipPart(std::shared_ptr<Gzip> whole) : whole_(std::move(whole)) {}

  [[nodiscard]] const std::string& compressed(const std::string& part, bool last);
  [[nodiscard]] bool ready() const { return ready_; }  // Then compressed() returns at once.

 private:
  std::shared_ptr<Gzip> whole_;
  std::mutex mutex_;
  std::atomic<bool> ready_ = false;
  std::string bytes_;
};

}  // namespace meseta
