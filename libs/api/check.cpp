#include "api/check.hpp"

#include "api/codec/supervision.hpp"
#include "api/plain_secrets.hpp"

namespace meseta::api {

namespace {

namespace wire = mesos::v1;

const wire::CommandInfo& check_command_of(const wire::CheckInfo& check) {
  return check.command().command();
}
const wire::CommandInfo& check_command_of(const wire::HealthCheck& check) {
  return check.command();
}

template <class Info>
std::optional<Check> check_in(const Info& from) {
  const auto kind = kind_of(from);
  if (!kind) return std::nullopt;
  Check check{.kind = *kind};
  if (*kind == CheckKind::Command) {
    check.command = command_from(check_command_of(from));
    return check;
  }
  const std::uint32_t port = *kind == CheckKind::Http ? from.http().port() : from.tcp().port();
  check.port = static_cast<std::uint16_t>(port);
  check.path = from.http().path().empty() ? "/" : from.http().path();
  return check.port == port ? std::optional(check) : std::nullopt;
}

}  // namespace

std::optional<Check> check_of(const TaskInfo& task, CheckPurpose purpose) {
  wire::TaskInfo info;
  if (!info.ParsePartialFromString(task.payload.str())) return std::nullopt;
  if (purpose == CheckPurpose::Status) return check_in(info.check());
  const wire::HealthCheck& health = info.health_check();
  auto check = check_in(health);
  if (!check) return check;
  check->command.is_secret = has_secret_health_command(info);
  const bool http = check->kind == CheckKind::Http;
  check->secure = http && health.http().scheme() == "https";
  check->ipv6 =
      (http ? health.http().protocol() : health.tcp().protocol()) == wire::NetworkInfo::IPv6;
  return check;
}

}  // namespace meseta::api
