#include "backends/linux/containers/common/config.hpp"

#include <unistd.h>

#include <algorithm>

#include "api/command.hpp"
#include "backends/linux/containers/common/cgroup_bounds.hpp"

namespace meseta {

namespace {

// Converts megabytes to bytes. The amount is rounded up to whole megabytes, so that a small amount
// does not become 0, which means no limit.
std::int64_t whole_bytes(Quantity megabytes) { return (megabytes.milli + 999) / 1'000 << 20U; }

std::vector<std::uint32_t> numbers_of_cards(const Cards& cards) {
  std::vector<std::uint32_t> numbers;
  for (std::uint32_t card = 0, end = cards.end(); card < end; ++card) {
    if (cards.get(card) > 0) numbers.push_back(card);
  }
  return numbers;
}

}  // namespace

ContainerConfig config_of(const Resources& resources) {
  const Quantities amounts = resources.scalars();
  return {.cpus_milli = amounts.get(KnownName::Cpus).milli,
          .mem_bytes = whole_bytes(amounts.get(KnownName::Mem)),
          .disk_bytes =
              whole_bytes(amounts.get(KnownName::Disk) - resources.persistent_volumes().disk()),
          .ports = resources.ports().list(),
          .revocable_cpus_milli = resources.revocable().cpus().milli,
          .persistent = resources.simple() ? std::vector<PersistentVolume>()
                                           : persistent_volumes_in(resources),
          .has_gpus = resources.gpus() > Quantity{},
          .cards = numbers_of_cards(resources.cards())};
}

ContainerConfig config_of(const TaskInfo& task, const api::Container& otherwise) {
  ContainerConfig config = task.resources ? config_of(*task.resources) : ContainerConfig();
  if (task.command && task.executor)
    config.executor_ports = task.executor->resources.ports().list();
  if (!config.persistent.empty() || (task.executor && !task.executor->resources.simple())) {
    config.persistent = persistent_volumes_of_container(task);
  }
  config.role = task.role.str();
  config.spec = api::container_of(task, otherwise);
  if (config.spec.confined && geteuid() == 0)
    config.spec.own_pid_namespace = config.spec.own_ipc_namespace = true;
  config.labels = api::labels_of_process(task);
  config.is_executor = !task.command;
  if (auto command = api::command_of(task)) {
    if (!command->program.empty()) command->argv.front() = command->program;
    config.command =
        std::move(command->uses_image_command ? command->entrypoint_args : command->argv);
    config.uses_image_program = command->uses_image_command;
  }
  for (const CheckPurpose purpose : {CheckPurpose::Status, CheckPurpose::Health}) {
    if (task.supervision && task.supervision->check(purpose).kind == CheckKind::Command) {
      config.checks_by_command = true;
    }
  }
  return config;
}

std::int64_t cpus_limit_milli(const ContainerConfig& container, bool has_quota) {
  const std::int64_t most = container.spec.cpus_max.value_or(container.cpus_milli);
  return has_quota && container.spec.only_restricts ? std::min(most, container.cpus_milli) : most;
}

std::int64_t updated_memory_max(const ContainerConfig& container) {
  // This huge value stands for "no limit", because the Docker engine cannot remove a limit.
  constexpr std::int64_t kMegabytesMax = 1 << 30;
  const std::int64_t most = std::min(container.spec.mem_max.value_or(0) / 1'000, kMegabytesMax);
  return std::max({most << 20U, container.mem_bytes, kMemoryMin});
}

void plan_network_resources(const ContainerConfig& container, ContainerPlan::Network& network) {
  network.ports = to_string(Ranges(container.ports));
  network.cpus_milli = static_cast<std::uint64_t>(container.cpus_milli);
}

}  // namespace meseta
