#include "backends/linux/daemon/log/log_toggle.hpp"

#include <optional>
#include <string>

#include "model/scenario/forms.hpp"

namespace meseta {

HttpResponse LogToggle::handle(const HttpRequest& request) {
  const std::string wanted = request.parameter("level");
  const std::string span = request.parameter("duration");
  if (wanted.empty() && span.empty()) return {.body = std::string(to_string(log_.level())) + "\n"};
  // As in Mesos, the level may be a number: 0 means the configured level, and any other number
  // means `debug`.
  const bool is_number =
      !wanted.empty() && wanted.find_first_not_of("0123456789") == std::string::npos;
  const bool is_zero = is_number && wanted.find_first_not_of('0') == std::string::npos;
  const auto level =
      is_number ? std::optional(is_zero ? configured_ : LogLevel::Debug) : log_level_named(wanted);
  if (!level) {
    return refused(400, "level: '" + wanted + "': expected debug, info, warning, error or off");
  }
  const auto ns = parse_duration(span);
  if (!ns) return refused(400, "duration: '" + span + "': expected a duration, as in 10mins");
  if (Duration{*ns} > kSpanMax) {
    return refused(400, "duration: '" + span + "': expected at most 365days");
  }
  set_level(*level, Duration{*ns});
  return {};
}

void LogToggle::set_verbosity(std::uint32_t verbosity, Duration span) {
  set_level(verbosity == 0 ? configured_ : LogLevel::Debug, span);
  verbosity_ = verbosity;
}

void LogToggle::set_level(LogLevel level, Duration span) {
  log_.set_level(level);
  verbosity_ = level == LogLevel::Debug ? 1 : 0;
  reactor_.after(span, [this, change = ++changes_] {
    if (change != changes_) return;
    log_.set_level(configured_);
    verbosity_ = 0;
  });
}

}  // namespace meseta
