#include "backends/linux/containers/containerizers/docker/parameters.hpp"

#include <cstdint>
#include <string_view>
#include <utility>

#include "backends/linux/containers/containerizers/docker/keeper_protocol.hpp"
#include "backends/linux/containers/containerizers/docker/parameter_values.hpp"
#include "backends/linux/containers/containerizers/docker/request.hpp"
#include "backends/linux/containers/containerizers/docker/volumes.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"
#include "engine/resources/quantity.hpp"

namespace meseta::docker {

namespace {

// The format of a flag's value.
enum class Form : std::uint8_t {
  Text,
  Texts,  // A string. The flag can be repeated.
  Number,
  Bytes,  // A size such as `64m`.
  Span,   // A duration such as `1m30s`.
  Bool,
  Pairs,         // A pair `KEY=VALUE`. The flag can be repeated.
  DeviceWeight,  // A device and a number, such as `/dev/sda:200`. The flag can be repeated.
  DeviceRate,
  DeviceBytes,
};

struct Parameter {
  std::string_view name;
  std::string_view field;
  Form form = Form::Text;
  JsonObject DockerBody::*part = &DockerBody::host;
  // The minor version of the Docker API that introduced the field, or 0 if every engine has it. See
  // DockerBody::require_version().
  int version = 0;
};

constexpr Parameter kParameters[]{
    {"annotation", "Annotations", Form::Pairs, &DockerBody::host, 43},
    {"blkio-weight", "BlkioWeight", Form::Number},
    {"blkio-weight-device", "BlkioWeightDevice", Form::DeviceWeight},
    {"cap-add", "CapAdd", Form::Texts},
    {"cap-drop", "CapDrop", Form::Texts},
    {"cgroup-parent", "CgroupParent"},
    {"cgroupns", "CgroupnsMode"},
    {"cpu-period", "CpuPeriod", Form::Number},
    {"cpu-quota", "CpuQuota", Form::Number},
    {"cpu-rt-period", "CpuRealtimePeriod", Form::Number},
    {"cpu-rt-runtime", "CpuRealtimeRuntime", Form::Number},
    {"cpu-shares", "CpuShares", Form::Number},
    {"cpuset-cpus", "CpusetCpus"},
    {"cpuset-mems", "CpusetMems"},
    {"device-cgroup-rule", "DeviceCgroupRules", Form::Texts},
    {"device-read-bps", "BlkioDeviceReadBps", Form::DeviceBytes},
    {"device-read-iops", "BlkioDeviceReadIOps", Form::DeviceRate},
    {"device-write-bps", "BlkioDeviceWriteBps", Form::DeviceBytes},
    {"device-write-iops", "BlkioDeviceWriteIOps", Form::DeviceRate},
    {"dns", "Dns", Form::Texts},
    {"dns-opt", "DnsOptions", Form::Texts},
    {"dns-option", "DnsOptions", Form::Texts},
    {"dns-search", "DnsSearch", Form::Texts},
    {"domainname", "Domainname", Form::Text, &DockerBody::top},
    {"env", "Env", Form::Texts, &DockerBody::top},
    {"group-add", "GroupAdd", Form::Texts},
    {"health-interval", "Interval", Form::Span, &DockerBody::health},
    {"health-retries", "Retries", Form::Number, &DockerBody::health},
    {"health-start-interval", "StartInterval", Form::Span, &DockerBody::health, 44},
    {"health-start-period", "StartPeriod", Form::Span, &DockerBody::health},
    {"health-timeout", "Timeout", Form::Span, &DockerBody::health},
    {"hostname", "Hostname", Form::Text, &DockerBody::top},
    {"init", "Init", Form::Bool},
    {"interactive", "OpenStdin", Form::Bool, &DockerBody::top},
    {"ipc", "IpcMode"},
    {"isolation", "Isolation"},
    {"link", "Links", Form::Texts},
    {"log-driver", "Type", Form::Text, &DockerBody::log},
    {"log-opt", "Config", Form::Pairs, &DockerBody::log},
    {"mac-address", "MacAddress", Form::Text, &DockerBody::top},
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
    {"shm-size", "ShmSize", Form::Bytes},
    {"stop-signal", "StopSignal", Form::Text, &DockerBody::top},
    {"stop-timeout", "StopTimeout", Form::Number, &DockerBody::top},
    {"storage-opt", "StorageOpt", Form::Pairs},
    {"sysctl", "Sysctls", Form::Pairs},
    {"tty", "Tty", Form::Bool, &DockerBody::top},
    {"user", "User", Form::Text, &DockerBody::top},
    {"userns", "UsernsMode"},
    {"uts", "UTSMode"},
    {"volume-driver", "VolumeDriver"},
    {"volumes-from", "VolumesFrom", Form::Texts},
    {"workdir", "WorkingDir", Form::Text, &DockerBody::top},
};

// FixedParameter is a flag of `docker run` whose value a task cannot choose.
struct FixedParameter {
  std::string_view name;
  std::string_view why;
  // The only accepted value, which describes what happens anyway. If empty, no value is accepted.
  std::string_view value;
};

constexpr std::string_view kForWindows = "it applies only to Windows";
constexpr std::string_view kAttached = "the agent stays attached to the container";
constexpr FixedParameter kFixedParameters[]{
    {"attach", kAttached, ""},
    {"cidfile", "use the name in MESOS_CONTAINER_NAME", ""},
    {"cpu-count", kForWindows, ""},
    {"cpu-percent", kForWindows, ""},
    {"detach", kAttached, "false"},
    {"detach-keys", kAttached, ""},
    {"disable-content-trust", "signatures are not checked; name the image by its digest", "true"},
    {"help", "it does not start a container", ""},
    {"io-maxbandwidth", kForWindows, ""},
    {"io-maxiops", kForWindows, ""},
    {"kernel-memory", "Linux no longer supports this limit; use mem", ""},
    {"name", "the agent names the container; use network-alias or label", ""},
    {"quiet", "the progress of a pull is not shown", "true"},
    {"restart", "the framework restarts tasks", "no"},
    {"rm", "the agent removes each container", "true"},
    {"sig-proxy", "kill signals are always forwarded to the container", "true"},
    {"use-api-socket", "tasks may not use the agent's logins; use a volume", "false"},
};

Result<void> check_fixed(const FixedParameter& parameter, std::string value) {
  if (const auto on = read_bool(value)) value = *on ? "true" : "false";
  if (value == parameter.value) return {};
  return refuse("not supported: " + std::string(parameter.why));
}

Result<void> add_pair(const std::string& field, const std::string& value, JsonObject& to) {
  const auto [key, text] = cut_at(value, '=');
  if (key.empty()) return refuse("expected KEY=VALUE");
  to.put(field, key, json_quoted(text));
  return {};
}

Result<void> set_parsed_number(const std::string& field, const Result<std::int64_t>& number,
                               JsonObject& to) {
  TRY(number);
  to.set_number(field, *number);
  return {};
}

Result<void> add_throttle(const Parameter& parameter, const std::string& value, JsonObject& to) {
  const auto [path, amount] = cut_at(value, ':');
  if (!path.starts_with("/dev/"))
    return refuse("expected a device and a number, as in /dev/sda:100");
  JsonObject device;
  device.set_text("Path", path);
  TRY(set_parsed_number(
      parameter.form == Form::DeviceWeight ? "Weight" : "Rate",
      parameter.form == Form::DeviceBytes ? read_bytes(amount) : read_number(amount), device));
  to.add(std::string(parameter.field), device.text());
  return {};
}

Result<void> set_field(const Parameter& parameter, const std::string& value, DockerBody& body) {
  const std::string field(parameter.field);
  JsonObject& to = body.*parameter.part;
  if (parameter.version > 0) body.require_version(parameter.version, std::string(parameter.name));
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
      return set_bool(field, value, to);
    case Form::Number:
      return set_parsed_number(field, read_number(value), to);
    case Form::Bytes:
      return set_parsed_number(field, read_bytes(value), to);
    case Form::Span:
      return set_parsed_number(field, read_duration(value), to);
    case Form::DeviceWeight:
    case Form::DeviceRate:
    case Form::DeviceBytes:
      return add_throttle(parameter, value, to);
  }
  return {};
}

// Applies a `ulimit` parameter such as `nofile=1024:4096`.
Result<void> apply_ulimit(const std::string& value, DockerBody& body) {
  const auto [name, both] = cut_at(value, '=');
  const auto parts = split_at(both, ':');
  const auto soft = read_number(parts.front());
  const auto hard = read_number(parts.back());
  if (!soft || !hard || parts.size() > 2) return refuse("expected NAME=SOFT:HARD");
  body.set_limit(name, *soft, *hard);
  return {};
}

// Applies a `device` parameter. `value` is `HOST[:INSIDE][:rwm]`, or a name of the Container Device
// Interface such as `vendor.example/gpu=0`.
Result<void> apply_device(const std::string& value, DockerBody& body) {
  JsonObject device;
  if (!value.starts_with('/') && value.find('=') != std::string::npos) {
    device.set_text("Driver", "cdi");
    device.add_text("DeviceIDs", value);
    body.host.add("DeviceRequests", device.text());
    return {};
  }
  auto parts = split_at(value, ':');
  std::string access = "rwm";
  if (parts.size() > 1 && !parts.back().starts_with('/')) {
    access = parts.back();
    parts.pop_back();
  }
  if (parts.size() > 2 || !parts.front().starts_with('/') || !parts.back().starts_with('/') ||
      access.empty() || access.find_first_not_of("rwm") != std::string::npos) {
    return refuse("expected the path of a device, as in /dev/sdb:/dev/data:rw");
  }
  device.set_text("PathOnHost", parts.front());
  device.set_text("PathInContainer", parts.back());
  device.set_text("CgroupPermissions", access);
  body.host.add("Devices", device.text());
  return {};
}

// Applies a `gpus` parameter such as `all`, `2` or `"device=0,1",capabilities=compute`.
Result<void> apply_gpus(const std::string& value, DockerBody& body) {
  const auto fields = read_fields(value);
  TRY(fields);
  JsonObject request;
  std::vector<std::string> capabilities;
  for (const auto& [key, text] : *fields) {
    if (key == "count" || text.empty()) {
      const std::string& count = text.empty() ? key : text;
      TRY(set_parsed_number("Count", read_number(count == "all" ? "-1" : count), request));
    } else if (key == "device") {
      request.set_texts("DeviceIDs", split_at(text, ','));
    } else if (key == "driver") {
      request.set_text("Driver", text);
    } else if (key == "capabilities") {
      capabilities = split_at(text, ',');
    } else if (key == "options") {
      for (const std::string& option : split_at(text, ','))
        TRY(add_pair("Options", option, request));
    } else {
      return refuse("unknown option '" + key + "'");
    }
  }
  if (!request.has("Count") && !request.has("DeviceIDs")) request.set_number("Count", 1);
  capabilities.emplace_back("gpu");
  request.add("Capabilities", json_array(capabilities, json_quoted));
  body.host.add("DeviceRequests", request.text());
  return {};
}

Result<void> apply_security(const std::string& value, DockerBody& body) {
  const auto [key, text] = cut_at(value, value.find('=') == std::string::npos ? ':' : '=');
  if (key == "systempaths" && text == "unconfined") {
    for (const char* const paths : {"MaskedPaths", "ReadonlyPaths"}) body.host.set(paths, "[]");
  } else if (key == "seccomp" && text != "unconfined" && text != "builtin" &&
             !text.starts_with('{')) {
    body.add_order(keeper_protocol::kSeccompFile, text);
  } else {
    body.host.add_text("SecurityOpt", value);
  }
  return {};
}

// Applies an `add-host` parameter such as `db:10.0.0.1` or `db=[::1]`.
Result<void> apply_host(const std::string& value, DockerBody& body) {
  auto [name, address] = cut_at(value, value.find('=') == std::string::npos ? ':' : '=');
  if (address.starts_with('[') && address.ends_with(']')) {
    address = address.substr(1, address.size() - 2);
  }
  if (name.empty() || address.empty()) return refuse("expected NAME:ADDRESS");
  body.host.add_text("ExtraHosts", name + ":" + address);
  return {};
}

Result<void> apply_label(const std::string& value, DockerBody& body) {
  const std::string key = cut_at(value, '=').first;
  if (key == kAgentLabel || key == kFolderLabel)
    return refuse("the label " + key + " is reserved for the agent");
  return add_pair("Labels", value, body.top);
}

Result<void> apply_entrypoint(const std::string& value, DockerBody& body) {
  body.top.set_texts("Entrypoint", {value});
  return {};
}

// Applies a `tmpfs` parameter such as `/run:size=64k`.
Result<void> apply_tmpfs(const std::string& value, DockerBody& body) {
  const auto [path, options] = cut_at(value, ':');
  body.host.put("Tmpfs", path, json_quoted(options));
  return {};
}

Result<void> apply_cpus(const std::string& value, DockerBody& body) {
  const auto amount = parse_quantity(value);
  if (!amount) return refuse("expected a number such as 1.5");
  body.host.set_number("CpuPeriod", 100'000);
  body.host.set_number("CpuQuota", amount->milli * 100);
  return {};
}

Result<void> apply_memory(const std::string& value, DockerBody& body) {
  body.host.erase("MemoryReservation");
  TRY(set_parsed_number("Memory", read_bytes(value), body.host));
  return set_parsed_number("MemorySwap", read_bytes(value), body.host);
}

Result<void> set_health_test(const std::vector<std::string>& test, DockerBody& body) {
  if (body.health.has("Test"))
    return refuse("only one health-cmd or no-healthcheck parameter is allowed");
  body.health.set_texts("Test", test);
  return {};
}

Result<void> apply_health_command(const std::string& value, DockerBody& body) {
  return value.empty() ? Result<void>() : set_health_test({"CMD-SHELL", value}, body);
}

Result<void> apply_no_health_check(const std::string& value, DockerBody& body) {
  const auto on = read_bool(value);
  TRY(on);
  return *on ? set_health_test({"NONE"}, body) : Result<void>();
}

Result<void> apply_pull(const std::string& value, DockerBody& body) {
  if (value != "always" && value != "missing" && value != "never") {
    return refuse("expected always, missing or never");
  }
  body.add_order(keeper_protocol::kPull, value);
  return {};
}

Result<void> apply_platform(const std::string& value, DockerBody& body) {
  body.require_version(41, "platform");
  body.add_order(keeper_protocol::kPlatform, value);
  return {};
}

using ApplyParameter = Result<void> (*)(const std::string&, DockerBody&);
constexpr std::pair<std::string_view, ApplyParameter> kOtherParameters[]{
    {"add-host", apply_host},
    {"cpus", apply_cpus},
    {"device", apply_device},
    {"entrypoint", apply_entrypoint},
    {"gpus", apply_gpus},
    {"health-cmd", apply_health_command},
    {"label", apply_label},
    {"memory", apply_memory},
    {"mount", apply_mount},
    {"no-healthcheck", apply_no_health_check},
    {"platform", apply_platform},
    {"pull", apply_pull},
    {"security-opt", apply_security},
    {"tmpfs", apply_tmpfs},
    {"ulimit", apply_ulimit},
    {"volume", apply_volume},
};

}  // namespace

Result<void> apply_parameter(const std::string& name, const std::string& value, DockerBody& body) {
  for (const Parameter& parameter : kParameters) {
    if (parameter.name == name) return prefix_error(name, set_field(parameter, value, body));
  }
  for (const auto& [given_name, apply] : kOtherParameters) {
    if (given_name == name) return prefix_error(name, apply(value, body));
  }
  for (const FixedParameter& parameter : kFixedParameters) {
    if (parameter.name == name) return prefix_error(name, check_fixed(parameter, value));
  }
  if (name != keeper_protocol::kEnvFile && name != keeper_protocol::kLabelFile) {
    return prefix_error(name,
                        refuse("unknown parameter; expected the long name of a `docker run` flag"));
  }
  body.add_order(name, value);
  return {};
}

}  // namespace meseta::docker
