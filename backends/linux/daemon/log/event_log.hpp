// EventLog is the log of a daemon: one line per event, on stderr.
//
//     2026-01-31T12:00:00.123Z info agent_registered agent=0000000000000001-S0 hostname=rack-1
//
// Names and values are written as `key=value`. A value that is not one plain word is quoted and
// escaped as in JSON, so each event stays on one line.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace spdlog {
class logger;
}

namespace meseta {

enum class LogLevel : std::uint8_t { Debug, Info, Warning, Error, Off };

// Reads a name such as `info`, in upper or lower case.
[[nodiscard]] std::optional<LogLevel> log_level_named(std::string_view name);
[[nodiscard]] std::string_view to_string(LogLevel level);

class EventLog {
 public:
  explicit EventLog(LogLevel level);
  ~EventLog();
  EventLog(const EventLog&) = delete;
  EventLog& operator=(const EventLog&) = delete;

  using Details = std::initializer_list<std::pair<std::string_view, std::string>>;
  // Writes one line for the event, unless `level` is below the log's level. An event above the
  // level `debug` updates the daemon's conditions (daemon_conditions.hpp) even if no line is
  // written. Values are truncated to 512 bytes.
  void write(LogLevel level, std::string_view event, Details details);

  // Returns true if events of this level are written, which means that `level` is at or above the
  // log's level.
  [[nodiscard]] bool is_enabled(LogLevel level) const { return level >= level_; }
  [[nodiscard]] LogLevel level() const { return level_; }
  void set_level(LogLevel level);

 private:
  std::unique_ptr<spdlog::logger> logger_;
  LogLevel level_;
};

}  // namespace meseta
