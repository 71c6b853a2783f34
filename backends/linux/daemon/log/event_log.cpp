#include "backends/linux/daemon/log/event_log.hpp"

#include <spdlog/logger.h>
#include <spdlog/pattern_formatter.h>
#include <spdlog/sinks/base_sink.h>
#include <spdlog/sinks/stdout_sinks.h>

#include <algorithm>
#include <array>
#include <mutex>

#include "backends/linux/daemon/log/daemon_conditions.hpp"
#include "backends/linux/daemon/log/log_file.hpp"
#include "engine/resources/json_value.hpp"

namespace meseta {

namespace {

constexpr std::size_t kValueMax = 512;  // The maximum number of bytes of a value that are logged.

constexpr std::array<std::string_view, 5> kLevels{"debug", "info", "warning", "error", "off"};

spdlog::level::level_enum spdlog_level(LogLevel level) {
  switch (level) {
    case LogLevel::Debug:
      return spdlog::level::debug;
    case LogLevel::Info:
      return spdlog::level::info;
    case LogLevel::Warning:
      return spdlog::level::warn;
    case LogLevel::Error:
      return spdlog::level::err;
    case LogLevel::Off:
      break;
  }
  return spdlog::level::off;
}

std::string log_value(std::string value) {
  if (value.size() > kValueMax) value = value.substr(0, kValueMax) + "...";
  const bool plain = !value.empty() && std::all_of(value.begin(), value.end(), [](char c) {
    return '!' <= c && c <= '~' && c != '"' && c != '=' && c != '\\';
  });
  return plain ? value : json_quoted(value);
}

class LogFileSink final : public spdlog::sinks::base_sink<std::mutex> {
  void sink_it_(const spdlog::details::log_msg& message) override {
    spdlog::memory_buf_t line;
    formatter_->format(message, line);
    append_to_log_file({line.data(), line.size()});
  }
  void flush_() override {}
};

}  // namespace

std::optional<LogLevel> log_level_named(std::string_view name) {
  std::string word(name);
  std::transform(word.begin(), word.end(), word.begin(), [](char c) {
    return static_cast<char>('A' <= c && c <= 'Z' ? c - 'A' + 'a' : c);
  });
  const auto found = std::find(kLevels.begin(), kLevels.end(), word);
  if (found == kLevels.end()) return std::nullopt;
  return static_cast<LogLevel>(found - kLevels.begin());
}

std::string_view to_string(LogLevel level) { return kLevels[static_cast<std::size_t>(level)]; }

EventLog::EventLog(LogLevel level)
    : logger_(std::make_unique<spdlog::logger>("meseta",
                                               std::make_shared<spdlog::sinks::stderr_sink_mt>())),
      level_(level) {
  if (has_log_file()) logger_->sinks().push_back(std::make_shared<LogFileSink>());
  logger_->set_formatter(std::make_unique<spdlog::pattern_formatter>(
      "%Y-%m-%dT%H:%M:%S.%eZ %l %v", spdlog::pattern_time_type::utc));
  set_level(level);
}

EventLog::~EventLog() = default;

void EventLog::set_level(LogLevel level) {
  level_ = level;
  logger_->set_level(spdlog_level(level));
}

void EventLog::write(LogLevel level, std::string_view event, Details details) {
  if (level != LogLevel::Debug) update_daemon_conditions(event, details);
  if (!is_enabled(level)) return;
  std::string line(event);
  for (const auto& [name, value] : details) {
    line += " " + std::string(name) + "=" + log_value(value);
  }
  logger_->log(spdlog_level(level), line);
}

}  // namespace meseta
