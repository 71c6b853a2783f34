#include "api/codec/supervision.hpp"

#include <algorithm>
#include <string>

#include "api/codec/numbers.hpp"
#include "engine/base/try.hpp"

namespace meseta::api {

namespace {

namespace wire = mesos::v1;

Duration duration_of(double seconds) { return duration(seconds).value_or(nanoseconds(-1)); }

template <class Check>
Result<CheckTerms> check_settings_of(const std::string& field, const Check& check) {
  const auto kind = kind_of(check);
  if (!kind) return refuse(field + "." + kind.error().message);
  return CheckTerms{.kind = *kind,
                    .delay = duration_of(check.delay_seconds()),
                    .interval = duration_of(check.interval_seconds()),
                    .timeout = duration_of(check.timeout_seconds())};
}

// Returns `kind`, or fails if `check` lacks the fields for that kind. The command and its field
// name are passed separately, because CheckInfo and HealthCheck keep the command in different
// fields.
template <class Check>
Result<CheckKind> require_fields(CheckKind kind, const Check& check,
                                 const wire::CommandInfo& command,
                                 const std::string& command_field) {
  switch (kind) {
    case CheckKind::Command:
      if (!command.has_value()) return refuse(command_field + ".value: missing");
      return kind;
    case CheckKind::Http:
      if (!check.has_http()) return refuse("http: missing");
      if (check.http().has_path() && !check.http().path().starts_with('/')) {
        return refuse("http.path: expected a path that begins with '/', not '" +
                      check.http().path() + "'");
      }
      return kind;
    case CheckKind::Tcp:
      return check.has_tcp() ? Result<CheckKind>(kind) : refuse("tcp: missing");
    case CheckKind::None:
      break;
  }
  return refuse("type: expected COMMAND, HTTP or TCP");
}

}  // namespace

Result<CheckKind> kind_of(const wire::CheckInfo& check) {
  return require_fields(static_cast<CheckKind>(check.type()), check, check.command().command(),
                        "command.command");
}

Result<CheckKind> kind_of(const wire::HealthCheck& check) {
  auto kind = static_cast<CheckKind>(check.type());
  if (!check.has_type() && check.has_command() != check.has_http()) {
    kind = check.has_command() ? CheckKind::Command : CheckKind::Http;
  }
  const auto& scheme = check.http().scheme();
  if (kind == CheckKind::Http && check.http().has_scheme() && scheme != "http" &&
      scheme != "https") {
    return refuse("http.scheme: expected http or https, not '" + scheme + "'");
  }
  return require_fields(kind, check, check.command(), "command");
}

Result<Ref<Supervision>> supervision(const wire::TaskInfo& task) {
  Supervision settings{
      .completion_max = std::min(Duration{task.max_completion_time().nanoseconds()}, kDurationMax)};
  if (task.has_check()) {
    const auto check = check_settings_of("check", task.check());
    TRY(check);
    settings.status = *check;
  }
  if (task.has_health_check()) {
    const auto check = check_settings_of("health_check", task.health_check());
    TRY(check);
    settings.health = *check;
    settings.health_grace = duration_of(task.health_check().grace_period_seconds());
    settings.failures_max = task.health_check().consecutive_failures();
  }
  return settings == Supervision() ? nullptr : make_ref(settings);
}

void write(const CheckResult& result, wire::CheckStatusInfo& to) {
  // CheckKind has the same numeric values as the protobuf enum.
  to.set_type(static_cast<wire::CheckInfo::Type>(result.kind));
  switch (result.kind) {
    case CheckKind::Command:
      to.mutable_command();  // The field must be set, even without a result.
      if (result.value) to.mutable_command()->set_exit_code(*result.value);
      return;
    case CheckKind::Http:
      to.mutable_http();
      if (result.value) to.mutable_http()->set_status_code(*result.value);
      return;
    case CheckKind::Tcp:
      to.mutable_tcp();
      if (result.value) to.mutable_tcp()->set_succeeded(*result.value != 0);
      return;
    case CheckKind::None:
      return;
  }
}

}  // namespace meseta::api
