#include "backends/linux/containers/containerizers/docker/request.hpp"

#include <algorithm>
#include <filesystem>
#include <limits>
#include <system_error>

#include "backends/linux/containers/common/cgroup_bounds.hpp"
#include "backends/linux/containers/containerizers/docker/keeper_protocol.hpp"
#include "backends/linux/containers/containerizers/docker/namespaces.hpp"
#include "backends/linux/containers/containerizers/docker/networks.hpp"
#include "backends/linux/containers/containerizers/docker/parameters.hpp"
#include "backends/linux/containers/containerizers/docker/rights.hpp"
#include "backends/linux/containers/containerizers/docker/volumes.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/json_value.hpp"

namespace meseta {

namespace {

constexpr const char* kImageLetters =
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-/:@";
constexpr std::int64_t kNoLimit = std::numeric_limits<std::int64_t>::max();
constexpr std::int64_t kQuotaMin = 1'000;
// The OOM score adjustment for tasks that may use more memory than they requested.
constexpr std::int64_t kBurstableOomScore = 500;

void set_resources(const ContainerConfig& container, const DockerOptions& options,
                   JsonObject& host) {
  const std::int64_t cpus = container.cpus_milli;
  host.set_number("CpuShares", std::max(cpus * kSharesPerCpu / 1'000, kSharesMin));
  const std::int64_t cpus_max = cpus_limit_milli(container, options.cfs_quota);
  if ((options.cfs_quota || container.spec.cpus_max) && cpus_max != kNoLimit) {
    host.set_number("CpuPeriod", kPeriodMicros);
    host.set_number("CpuQuota", std::max(cpus_max * (kPeriodMicros / 1'000), kQuotaMin));
  }
  if (container.mem_bytes == 0) return;
  const std::int64_t least = std::max(container.mem_bytes, kMemoryMin);
  const auto mem_max = container.spec.mem_max;  // This limit is in thousandths of a megabyte.
  host.set_number("MemoryReservation", least);
  if (mem_max && *mem_max == kNoLimit) return;
  const std::int64_t most = mem_max ? std::max((*mem_max << 20U) / 1'000, least) : least;
  host.set_number("Memory", most);
  // MemorySwap limits memory plus swap, so this value allows no additional swap.
  host.set_number("MemorySwap", most);
  if (most > least) host.set_number("OomScoreAdj", kBurstableOomScore);
}

}  // namespace

std::string agent_label(const std::string& work) {
  std::error_code error;
  return std::filesystem::weakly_canonical(work, error).string();
}

std::string docker_name(const std::string& container) { return "mesos-" + container; }

Result<DockerRequest> docker_request(const ContainerConfig& container, const api::Command& command,
                                     const DockerFolders& folders, const DockerOptions& options) {
  const api::Container& wants = container.spec;
  if (wants.image.empty() || wants.image.find_first_not_of(kImageLetters) != std::string::npos) {
    return refuse("docker.image: '" + wants.image + "': expected a name such as debian:12");
  }
  DockerBody body{.sandbox = container.sandbox};
  body.top.set_text("Image", wants.image);
  body.top.put("Labels", kAgentLabel, json_quoted(agent_label(folders.work)));
  body.top.put("Labels", kFolderLabel, json_quoted(container.id + " " + folders.task));
  if (command.shell) body.top.set_texts("Entrypoint", {"/bin/sh", "-c"});
  if (!command.entrypoint_args.empty() && !command.is_secret)
    body.top.set_texts("Cmd", command.entrypoint_args);
  if (!options.images.empty()) body.add_order(keeper_protocol::kImages, options.images);
  if (!options.registry.empty()) body.add_order(keeper_protocol::kRegistry, options.registry);
  set_resources(container, options, body.host);
  TRY(docker::set_rights(container, options, body));
  TRY(docker::set_namespaces(container, body));
  TRY(docker::set_networks(container, options.dns, body));
  TRY(docker::set_volumes(container, options.sandbox_folder, body));
  // Apply the parameter `memory` first, because `memory-swap` overrides a value that `memory` sets.
  for (const bool memory : {true, false}) {
    for (const auto& [name, value] : wants.docker.parameters) {
      if ((name == "memory") != memory || docker::is_network_parameter(name)) continue;
      // If the agent isolates GPUs, plan_gpus() handles this parameter (gpu_plan.hpp).
      if (name == "gpus" && options.gpus) continue;
      TRY(docker::apply_parameter(name, value, body));
    }
  }
  return DockerRequest{body.text(), body.orders};
}

std::string docker_update(const ContainerConfig& resources, std::int64_t limit,
                          const DockerOptions& options) {
  JsonObject host;
  set_resources(resources, options, host);
  host.erase("OomScoreAdj");  // Docker cannot change the OOM score of an existing container.
  if (resources.had_cpus_max && !host.has("CpuQuota")) host.set_number("CpuQuota", -1);
  const std::int64_t most = updated_memory_max(resources);
  for (const char* const name : {"Memory", "MemorySwap"}) {
    host.erase(name);
    if (limit != 0 && resources.mem_bytes != 0 && most > limit) host.set_number(name, most);
  }
  return host.text();
}

}  // namespace meseta
