// LimitWatch logs and counts each time that a daemon's HTTP server reaches one of its limits.
#pragma once

#include <array>
#include <cstdint>

#include "backends/linux/daemon/log/event_log.hpp"
#include "backends/linux/daemon/log/line_limit.hpp"
#include "backends/linux/io/net/http_server.hpp"

namespace meseta {

class MetricWriter;

class LimitWatch {
 public:
  // The watch must stay alive for as long as the server's reactor runs.
  LimitWatch(const Clock& clock, EventLog& log, HttpServer& server);
  LimitWatch(const LimitWatch&) = delete;
  LimitWatch& operator=(const LimitWatch&) = delete;

  void write(MetricWriter& out) const;

 private:
  struct Count {
    std::uint64_t times = 0;
    LineLimit lines{1, seconds(10)};
  };

  void record(ServerLimit limit);

  const Clock& clock_;
  EventLog& log_;
  HttpServer& server_;
  std::array<Count, kServerLimits> counts_;
};

}  // namespace meseta
