#include "backends/linux/containerizers/docker/request.hpp"

#include <algorithm>
#include <filesystem>
#include <limits>
#include <map>
#include <system_error>

#include "backends/linux/container/cgroup_bounds.hpp"
#include "backends/linux/containerizers/docker/parameters.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"

namespace meseta {

namespace {

using Volume = api::Container::Volume;

constexpr const char* kImageLetters =
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-/:@";
constexpr std::int64_t kNoLimit = std::numeric_limits<std::int64_t>::max();
constexpr std::int64_t kQuotaMin = 1'000;
constexpr std::int64_t kOomScore = 500;  // Of tasks that may use more than they asked for.

void set_resources(const ContainerConfig& container, const DockerOptions& options,
                   JsonObject& host) {
  const std::int64_t cpus = container.cpus_milli;
  host.set_number("CpuShares", std::max(cpus * kSharesPerCpu / 1'000, kSharesMin));
  const std::int64_t cpus_max = container.wants.cpus_max.value_or(cpus);
  if ((options.cfs_quota || container.wants.cpus_max) && cpus_max != kNoLimit) {
    host.set_number("CpuPeriod", kPeriodMicros);
    host.set_number("CpuQuota", std::max(cpus_max * (kPeriodMicros / 1'000), kQuotaMin));
  }
  if (container.mem_bytes == 0) return;
  const std::int64_t least = std::max(container.mem_bytes, kMemoryMin);
  const auto mem_max = container.wants.mem_max;  // In thousandths of megabytes.
  host.set_number("MemoryReservation", least);
  if (mem_max && *mem_max == kNoLimit) return;
  const std::int64_t most = mem_max ? std::max((*mem_max << 20U) / 1'000, least) : least;
  host.set_number("Memory", most);
  host.set_number("MemorySwap", most);  // Together with swap.
  if (most > least) host.set_number("OomScoreAdj", kOomScore);
}

bool names_network(const std::string& parameter) {
  return parameter == "net" || parameter == "network";
}

// The first parameter that names a network overrides the field.
std::string network_of(const api::Container::Docker& docker) {
  for (const auto& [name, value] : docker.parameters) {
    if (names_network(name)) return value;
  }
  return docker.network;
}

Result<void> set_network(const ContainerConfig& container, DockerBody& body) {
  const api::Container::Docker& docker = container.wants.docker;
  const std::string network = network_of(docker);
  if (network.empty()) return refuse("network USER: expected one NetworkInfo with a name");
  const bool host = network == "host";
  if (host && !container.wants.hostname.empty()) {
    return refuse("hostname: a container in the host's network cannot have its own");
  }
  if (!docker.ports.empty() && (host || network == "none")) {
    return refuse("port_mappings: expected a network of its own, such as BRIDGE, not " + network);
  }
  body.host.set_text("NetworkMode", network);
  if (!container.wants.hostname.empty()) body.top.set_text("Hostname", container.wants.hostname);
  std::map<std::string, std::vector<std::string>> bindings;  // By the port in the container.
  for (const api::Container::Docker::Port& port : docker.ports) {
    if (!Ranges(container.ports).contains(port.host)) {
      return refuse("port_mappings: the task does not own port " + std::to_string(port.host));
    }
    const std::string inside = std::to_string(port.container) + "/" + port.protocol;
    body.top.put("ExposedPorts", inside, "{}");
    bindings[inside].push_back(json_object({{"HostPort", json_quoted(std::to_string(port.host))}}));
  }
  for (const auto& [inside, ports] : bindings) {
    body.host.put("PortBindings", inside, json_array(ports));
  }
  return {};
}

// Binds separate their parts by colons.
Result<void> check_path(const std::string& path) {
  const auto parts = path + "/";
  if (path.find(':') != std::string::npos) return refuse("volumes: '" + path + "' has a colon");
  if (("/" + parts).find("/../") != std::string::npos) {
    return refuse("volumes: '" + path + "': expected no '..'");
  }
  return {};
}

// The path of a sandbox has the id of its task, so it may have colons.
void add_mount(const std::string& source, const std::string& target, bool read_only,
               JsonObject& host) {
  JsonObject mount;
  mount.set_text("Type", "bind");
  mount.set_text("Source", source);
  mount.set_text("Target", target);
  if (read_only) mount.set("ReadOnly", "true");
  host.add("Mounts", mount.text());
}

Result<void> add_volume(const Volume& volume, const ContainerConfig& container,
                        const DockerOptions& options, JsonObject& host) {
  std::string source = volume.path;
  std::string target = volume.target;
  for (const std::string& path : {source, target}) {
    TRY(check_path(path));
  }
  if (target.empty()) return refuse("volumes: expected a container_path");
  const bool relative = !target.starts_with('/');
  if (relative) target = options.sandbox_folder + "/" + target;
  switch (volume.from) {
    case Volume::From::Host:
    case Volume::From::Docker:
      break;
    case Volume::From::Sandbox:
      if (relative) return refuse("volumes: host_path and container_path cannot both be relative");
      source = container.sandbox + "/" + source;
      break;
    case Volume::From::Parent:
      source = (container.parent.empty() ? container.sandbox : container.parent) + "/" + source;
      break;
    case Volume::From::Other:
      return refuse("volumes: expected a host_path, a sandbox_path or a docker_volume");
  }
  if (source.find(':') == std::string::npos) {
    host.add_text("Binds", source + ":" + target + (volume.read_only ? ":ro" : ":rw"));
  } else {
    add_mount(source, target, volume.read_only, host);
  }
  return {};
}

Result<void> add_volumes(const ContainerConfig& container, const DockerOptions& options,
                         JsonObject& host) {
  std::string driver;
  for (const Volume& volume : container.wants.volumes) {
    TRY(add_volume(volume, container, options, host));
    if (volume.driver.empty()) continue;
    if (!driver.empty() && driver != volume.driver) {
      return refuse("volumes: drivers '" + driver + "' and '" + volume.driver +
                    "': expected one driver for all volumes");
    }
    driver = volume.driver;
    host.set_text("VolumeDriver", driver);
  }
  return {};
}

}  // namespace

std::string agent_label(const std::string& work) {
  std::error_code error;
  return std::filesystem::weakly_canonical(work, error).string();
}

std::string docker_name(const std::string& container) { return "mesos-" + container; }

Result<std::string> docker_request(const ContainerConfig& container, const api::Command& command,
                                   const std::vector<std::string>& environment,
                                   const DockerFolders& folders, const DockerOptions& options) {
  const api::Container& wants = container.wants;
  if (wants.image.empty() || wants.image.find_first_not_of(kImageLetters) != std::string::npos) {
    return refuse("docker.image: '" + wants.image + "': expected a name such as debian:12");
  }
  DockerBody body;
  body.top.set_text("Image", wants.image);
  body.top.put("Labels", kAgentLabel, json_quoted(agent_label(folders.work)));
  body.top.put("Labels", kFolderLabel, json_quoted(container.id + " " + folders.task));
  if (command.shell) body.top.set_texts("Entrypoint", {"/bin/sh", "-c"});
  if (!command.words.empty()) body.top.set_texts("Cmd", command.words);
  for (const std::string& variable : environment) body.top.add_text("Env", variable);
  set_resources(container, options, body.host);
  if (wants.docker.privileged) body.host.set("Privileged", "true");
  TRY(set_network(container, body));
  add_mount(container.sandbox, options.sandbox_folder, false, body.host);
  TRY(add_volumes(container, options, body.host));
  for (const bool memory : {true, false}) {  // `memory-swap` changes what `memory` has set.
    for (const auto& [name, value] : wants.docker.parameters) {
      if ((name == "memory") != memory || names_network(name)) continue;
      TRY(apply_parameter(name, value, body));
    }
  }
  return body.text();
}

std::string docker_update(const ContainerConfig& resources, std::int64_t limit,
                          const DockerOptions& options) {
  JsonObject host;
  set_resources(resources, options, host);
  host.erase("OomScoreAdj");  // It cannot be changed.
  if (limit == 0 || std::max(resources.mem_bytes, kMemoryMin) <= limit) {
    for (const char* const name : {"Memory", "MemorySwap"}) host.erase(name);
  }
  return host.text();
}

}  // namespace meseta
