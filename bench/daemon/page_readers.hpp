// PageReaders are clients that each get /state once a second, evenly spread over the second.
//
// They stand for other computers, so they have the kernel discard what they receive.
#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <mutex>
#include <thread>
#include <vector>

namespace meseta::bench {

struct PageReadings {
  std::vector<double> first_byte_ms;
  std::vector<double> whole_ms;
  std::vector<double> megabytes;
};

class PageReaders {
 public:
  struct Options {
    std::uint16_t port = 0;
    std::uint32_t clients = 0;
    bool gzip = false;
  };
  // They add to `readings` until the end of this object.
  PageReaders(const Options& options, PageReadings& readings);
  ~PageReaders() { stopped_ = true; }
  PageReaders(const PageReaders&) = delete;
  PageReaders& operator=(const PageReaders&) = delete;

 private:
  void read_page();

  Options options_;
  std::mutex mutex_;  // Guards `readings_`.
  PageReadings& readings_;
  std::atomic<bool> stopped_ = false;
  std::vector<std::jthread> threads_;
};

}  // namespace meseta::bench
