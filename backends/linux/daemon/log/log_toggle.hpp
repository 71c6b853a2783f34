// LogToggle is the page that changes the log level of a running daemon for a limited time.
//
//     /logging/toggle?level=debug&duration=10mins     after that the configured level is back
//     /logging/toggle                                 answers the present level
#pragma once

#include <cstdint>

#include "backends/linux/daemon/log/event_log.hpp"
#include "backends/linux/io/net/http_message.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

class LogToggle {
 public:
  static constexpr Duration kSpanMax = days(365);

  // The present level of the log is the configured one.
  LogToggle(Reactor& reactor, EventLog& log)
      : reactor_(reactor), log_(log), configured_(log.level()) {}

  [[nodiscard]] HttpResponse handle(const HttpRequest& request);

  // The level as a number, as in Mesos: 0 is the configured level, and any other is `debug`.
  [[nodiscard]] std::uint32_t verbosity() const { return verbosity_; }
  void set_verbosity(std::uint32_t verbosity, Duration span);

 private:
  void set_level(LogLevel level, Duration span);

  Reactor& reactor_;
  EventLog& log_;
  LogLevel configured_;
  std::uint32_t verbosity_ = 0;
  std::uint64_t changes_ = 0;
};

}  // namespace meseta
