#include "backends/linux/containerizers/docker/parameters.hpp"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <iterator>
#include <optional>
#include <string_view>

#include "engine/resources/json_value.hpp"
#include "engine/resources/quantity.hpp"

namespace meseta {

namespace {

// What the value of a flag is.
enum class Form : std::uint8_t {
  Text,
  Texts,  // The flag can occur several times.
  Number,
  Bytes,  // `64m`
  Bool,
  Pairs,  // `KEY=VALUE`, several times.
};

struct Parameter {
  std::string_view name;
  std::string_view field;
  Form form = Form::Text;
  bool top = false;  // The field is not in HostConfig.
};

constexpr Parameter kParameters[]{
    {"add-host", "ExtraHosts", Form::Texts},
    {"blkio-weight", "BlkioWeight", Form::Number},
    {"cap-add", "CapAdd", Form::Texts},
    {"cap-drop", "CapDrop", Form::Texts},
    {"cgroup-parent", "CgroupParent"},
    {"cgroupns", "CgroupnsMode"},
    {"cpu-period", "CpuPeriod", Form::Number},
    {"cpu-quota", "CpuQuota", Form::Number},
    {"cpu-shares", "CpuShares", Form::Number},
    {"cpuset-cpus", "CpusetCpus"},
    {"cpuset-mems", "CpusetMems"},
    {"device-cgroup-rule", "DeviceCgroupRules", Form::Texts},
    {"dns", "Dns", Form::Texts},
    {"dns-opt", "DnsOptions", Form::Texts},
    {"dns-option", "DnsOptions", Form::Texts},
    {"dns-search", "DnsSearch", Form::Texts},
    {"domainname", "Domainname", Form::Text, true},
    {"env", "Env", Form::Texts, true},
    {"group-add", "GroupAdd", Form::Texts},
    {"hostname", "Hostname", Form::Text, true},
    {"init", "Init", Form::Bool},
    {"ipc", "IpcMode"},
    {"label", "Labels", Form::Pairs, true},
    {"link", "Links", Form::Texts},
    {"mac-address", "MacAddress", Form::Text, true},
    {"memory-reservation", "MemoryReservation", Form::Bytes},
    {"memory-swap", "MemorySwap", Form::Bytes},
    {"memory-swappiness", "MemorySwappiness", Form::Number},
    {"oom-kill-disable", "OomKillDisable", Form::Bool},
    {"oom-score-adj", "OomScoreAdj", Form::Number},
    {"pid", "PidMode"},
    {"pids-limit", "PidsLimit", Form::Number},
    {"privileged", "Privileged", Form::Bool},
    {"publish-all", "PublishAllPorts", Form::Bool},
    {"read-only", "ReadonlyRootfs", Form::Bool},
    {"runtime", "Runtime"},
    {"security-opt", "SecurityOpt", Form::Texts},
    {"shm-size", "ShmSize", Form::Bytes},
    {"stop-signal", "StopSignal", Form::Text, true},
    {"stop-timeout", "StopTimeout", Form::Number, true},
    {"storage-opt", "StorageOpt", Form::Pairs},
    {"sysctl", "Sysctls", Form::Pairs},
    {"user", "User", Form::Text, true},
    {"userns", "UsernsMode"},
    {"uts", "UTSMode"},
    {"volume", "Binds", Form::Texts},
    {"volume-driver", "VolumeDriver"},
    {"volumes-from", "VolumesFrom", Form::Texts},
    {"workdir", "WorkingDir", Form::Text, true},
};

std::optional<std::int64_t> number_in(std::string_view text) {
  std::int64_t number = 0;
  const char* const end = text.data() + text.size();
  const auto [rest, error] = std::from_chars(text.data(), end, number);
  return error == std::errc() && rest == end ? std::optional(number) : std::nullopt;
}

// `64m`, `1.5g`; -1 is allowed, too.
std::optional<std::int64_t> bytes_in(std::string_view text) {
  constexpr std::string_view kUnits = "bkmgt";
  if (text == "-1") return -1;
  if (text.size() > 1 && (text.back() == 'b' || text.back() == 'B') &&
      kUnits.find(static_cast<char>(text[text.size() - 2] | 0x20)) != std::string_view::npos) {
    text.remove_suffix(1);  // `64mb`
  }
  std::size_t unit = 0;
  if (!text.empty()) unit = kUnits.find(static_cast<char>(text.back() | 0x20));
  if (unit == std::string_view::npos || text.empty())
    unit = 0;
  else
    text.remove_suffix(1);
  const auto amount = parse_quantity(text);
  constexpr std::int64_t kMost = std::int64_t{1} << 50U;
  if (!amount || amount->milli > (kMost >> (10U * unit)) * 1'000) return std::nullopt;
  return (amount->milli << (10U * unit)) / 1'000;
}

Result<void> add_pair(const std::string& field, const std::string& value, JsonObject& to) {
  const std::size_t sign = std::min(value.find('='), value.size());
  if (sign == 0) return refuse("expected KEY=VALUE");
  to.put(field, value.substr(0, sign), json_quoted(value.substr(std::min(sign + 1, value.size()))));
  return {};
}

Result<void> apply(const Parameter& parameter, const std::string& value, JsonObject& to) {
  const std::string field(parameter.field);
  switch (parameter.form) {
    case Form::Text:
      to.set_text(field, value);
      return {};
    case Form::Texts:
      to.add_text(field, value);
      return {};
    case Form::Pairs:
      return add_pair(field, value, to);
    case Form::Bool:
      if (!value.empty() && value != "true" && value != "false")
        return refuse("expected true or false");
      to.set(field, value.empty() ? "true" : value);
      return {};
    case Form::Number:
    case Form::Bytes: {
      const bool bytes = parameter.form == Form::Bytes;
      const auto number = bytes ? bytes_in(value) : number_in(value);
      if (!number) return refuse(bytes ? "expected a size such as 64m" : "expected a number");
      to.set_number(field, *number);
      return {};
    }
  }
  return {};
}

// `nofile=1024:4096`
Result<void> add_limit(const std::string& value, JsonObject& host) {
  const std::size_t sign = value.find('=');
  const std::size_t colon = std::min(value.find(':', std::min(sign, value.size())), value.size());
  const auto soft = sign == std::string::npos
                        ? std::nullopt
                        : number_in(std::string_view(value).substr(sign + 1, colon - sign - 1));
  const auto hard =
      colon == value.size() ? soft : number_in(std::string_view(value).substr(colon + 1));
  if (!soft || !hard) return refuse("expected NAME=SOFT:HARD");
  JsonObject limit;
  limit.set_text("Name", value.substr(0, sign));
  limit.set_number("Soft", *soft);
  limit.set_number("Hard", *hard);
  host.add("Ulimits", limit.text());
  return {};
}

// `/dev/fuse:/dev/fuse:rwm`, of which only the first part is needed.
Result<void> add_device(const std::string& value, JsonObject& host) {
  const std::size_t first = std::min(value.find(':'), value.size());
  const std::size_t second =
      std::min(value.find(':', std::min(first + 1, value.size())), value.size());
  const std::string path = value.substr(0, first);
  const std::string inside =
      first == value.size() ? path : value.substr(first + 1, second - first - 1);
  if (!path.starts_with('/') || !inside.starts_with('/'))
    return refuse("expected the path of a device");
  JsonObject device;
  device.set_text("PathOnHost", path);
  device.set_text("PathInContainer", inside);
  device.set_text("CgroupPermissions", second == value.size() ? "rwm" : value.substr(second + 1));
  host.add("Devices", device.text());
  return {};
}

Result<void> apply_other(const std::string& name, const std::string& value, DockerBody& body) {
  if (name == "ulimit") return add_limit(value, body.host);
  if (name == "device") return add_device(value, body.host);
  if (name == "log-opt") return add_pair("Config", value, body.log);
  if (name == "log-driver") {
    body.log.set_text("Type", value);
    return {};
  }
  if (name == "entrypoint") {
    body.top.set_texts("Entrypoint", {value});
    return {};
  }
  if (name == "tmpfs") {  // `/run:size=64k`
    const std::size_t colon = std::min(value.find(':'), value.size());
    body.host.put("Tmpfs", value.substr(0, colon),
                  json_quoted(value.substr(std::min(colon + 1, value.size()))));
    return {};
  }
  if (name == "cpus") {
    const auto amount = parse_quantity(value);
    if (!amount) return refuse("expected a number such as 1.5");
    body.host.set_number("CpuPeriod", 100'000);
    body.host.set_number("CpuQuota", amount->milli * 100);
    return {};
  }
  if (name == "memory") {
    const auto bytes = bytes_in(value);
    if (!bytes) return refuse("expected a size such as 64m");
    for (const char* const limit : {"Memory", "MemorySwap"}) body.host.set_number(limit, *bytes);
    body.host.erase("MemoryReservation");
    return {};
  }
  return refuse("not supported");
}

}  // namespace

std::string DockerBody::text() const {
  JsonObject all = top;
  JsonObject config = host;
  if (log.has("Type") || log.has("Config")) config.set("LogConfig", log.text());
  all.set("HostConfig", config.text());
  return all.text();
}

Result<void> apply_parameter(const std::string& name, const std::string& value, DockerBody& body) {
  const auto* const known = std::find_if(std::begin(kParameters), std::end(kParameters),
                                         [&](const Parameter& each) { return each.name == name; });
  auto applied = known == std::end(kParameters)
                     ? apply_other(name, value, body)
                     : apply(*known, value, known->top ? body.top : body.host);
  if (applied) return applied;
  return refuse("parameter '" + name + "': " + applied.error().message);
}

}  // namespace meseta
