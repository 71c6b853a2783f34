// LogToggle is the endpoint that changes the log level of a running daemon for a limited time.
//
//     /logging/toggle?level=debug&duration=10mins     sets the level for ten minutes
//     /logging/toggle                                 returns the current level
#pragma once

#include <cstdint>

#include "backends/linux/daemon/log/event_log.hpp"
#include "backends/linux/io/net/http_message.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

class LogToggle {
 public:
  static constexpr Duration kSpanMax = days(365);

  // Takes the current level of `log` as the configured level, to which each change reverts.
  LogToggle(Reactor& reactor, EventLog& log)
      : reactor_(reactor), log_(log), configured_(log.level()) {}

  [[nodiscard]] HttpResponse handle(const HttpRequest& request);

  // Returns the log level as a number, as Mesos does: 0 means the configured level, and any other
  // number means `debug`.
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
