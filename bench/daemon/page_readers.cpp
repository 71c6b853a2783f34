#include "bench/daemon/page_readers.hpp"

#include <sys/socket.h>

#include <string>

#include "engine/base/check.hpp"
#include "planning/calibrate/master_connections.hpp"

namespace meseta::bench {

PageReaders::PageReaders(const Options& options, PageReadings& readings)
    : options_(options), readings_(readings) {
  const auto begun = std::chrono::steady_clock::now();
  for (std::uint32_t i = 0; i < options.clients; ++i) {
    threads_.emplace_back(
        [this, next = begun + std::chrono::milliseconds(1'000 * i / options.clients)]() mutable {
          for (;; next += std::chrono::seconds(1)) {
            std::this_thread::sleep_until(next);
            if (stopped_) return;
            read_page();
          }
        });
  }
}

void PageReaders::read_page() {
  const auto elapsed_ms = [begun = std::chrono::steady_clock::now()] {
    return std::chrono::duration<double, std::milli>(std::chrono::steady_clock::now() - begun)
        .count();
  };
  const Descriptor connection = planning::connect_to_loopback(options_.port);
  const int socket = connection.get();
  const std::string request =
      std::string("GET /state HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n") +
      (options_.gzip ? "Accept-Encoding: gzip\r\n\r\n" : "\r\n");
  CHECK(send(socket, request.data(), request.size(), MSG_NOSIGNAL) > 0);
  constexpr std::string_view kOk = "HTTP/1.1 200";
  std::string status(kOk.size(), ' ');
  CHECK(recv(socket, status.data(), status.size(), MSG_WAITALL) > 0 && status == kOk);
  const double first_byte = elapsed_ms();
  ssize_t bytes = 0;
  for (ssize_t more = 0; (more = recv(socket, nullptr, 1U << 24U, MSG_TRUNC)) > 0;) bytes += more;
  const std::lock_guard lock(mutex_);
  readings_.first_byte_ms.push_back(first_byte);
  readings_.whole_ms.push_back(elapsed_ms());
  readings_.megabytes.push_back(static_cast<double>(bytes) / 1e6);
}

}  // namespace meseta::bench
