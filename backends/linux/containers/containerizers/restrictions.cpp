#include "backends/linux/containers/containerizers/restrictions.hpp"

#include <sched.h>
#include <unistd.h>

#include <filesystem>
#include <set>
#include <system_error>

#include "backends/linux/containers/common/mounts.hpp"
#include "backends/linux/containers/devices/device_rules.hpp"
#include "backends/linux/io/os/signal_name.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/text_cursor.hpp"
#include "services/abilities/container_rights.hpp"

namespace meseta {

namespace {

bool has_namespace_of(services::SysctlScope scope, const ContainerPlan& plan) {
  switch (scope) {
    case services::SysctlScope::Network:
      // A network with port mapping does not count, because its containers share the ports of the
      // machine's address.
      return !plan.network.folder.empty() && !plan.network.port_mapping;
    case services::SysctlScope::Ipc:
      return (plan.namespaces & CLONE_NEWIPC) != 0;
    case services::SysctlScope::HostName:
      return (plan.namespaces & CLONE_NEWUTS) != 0;
    case services::SysctlScope::Machine:
      return false;
  }
  return false;
}

Result<void> plan_sysctls(const api::Container& wants, ContainerPlan& plan) {
  for (const auto& [name, value] : wants.sysctls) {
    if (has_namespace_of(services::scope_of_sysctl(name), plan)) continue;
    return refuse("sysctls: " + quote_input(name) +
                  " would affect the whole machine, because the container has no namespace of its "
                  "own for this setting");
  }
  plan.sysctls = wants.sysctls;
  return {};
}

// Returns the numbers of the devices that the container may only read. A path can also name a
// folder of devices, such as /dev/dri.
std::set<DeviceNumber> read_only_device_numbers(const api::Container& wants) {
  std::set<DeviceNumber> numbers;
  const auto add = [&](const std::string& path) {
    if (const auto number = device_at(path)) numbers.insert(*number);
  };
  for (const std::string& path : wants.read_only_devices) {
    add(path);
    std::error_code error;
    for (std::filesystem::recursive_directory_iterator entry(path, error), end;
         !error && entry != end; entry.increment(error))
      add(entry->path());
  }
  return numbers;
}

// Makes devices read-only through the devices cgroup. A read-only mount would not prevent a program
// from writing to a device.
Result<void> plan_read_only_devices(const ContainerConfig& container, const Cgroups& cgroups,
                                    ContainerPlan& plan) {
  for (const std::string& path : container.spec.read_only_devices) {
    if (path.starts_with("/dev/") && is_plain_path(path.substr(1))) continue;
    return refuse("devices: " + quote_input(path) +
                  ": expected a path under /dev that does not contain '..'");
  }
  const std::set<DeviceNumber> numbers = read_only_device_numbers(container.spec);
  if (numbers.empty()) return {};
  const auto controller = cgroups.enable("devices");
  if (!controller)
    return refuse("devices: read-only access (ro) requires a cgroup: " +
                  controller.error().message);
  ContainerPlan::Cgroup& cgroup = cgroup_in(*controller, container.id, plan);
  for (const DeviceNumber& number : numbers) forbid_writing(number, controller->version, cgroup);
  return {};
}

}  // namespace

bool has_restrictions(const api::Container& wants) {
  return wants.kept_capabilities || wants.no_new_privileges || !wants.stop_signal.empty() ||
         !wants.sysctls.empty() || !wants.read_only_devices.empty();
}

Result<void> plan_restrictions(const ContainerConfig& container, std::uint64_t added,
                               const Cgroups& cgroups, ContainerPlan& plan) {
  const api::Container& wants = container.spec;
  // If the agent is not root, its tasks have no capabilities anyway.
  if (wants.kept_capabilities && geteuid() == 0) {
    plan.bounding = plan.bounding.value_or(~std::uint64_t{0}) & (*wants.kept_capabilities | added);
    if (plan.capabilities) *plan.capabilities &= *plan.bounding;
  }
  plan.no_new_privileges = plan.no_new_privileges || wants.no_new_privileges;
  if (!wants.stop_signal.empty() && !signal_named(wants.stop_signal))
    return refuse("stop_signal: " + quote_input(wants.stop_signal) +
                  ": expected a name such as QUIT");
  plan.image.stop_signal = wants.stop_signal;
  TRY(plan_sysctls(wants, plan));
  return plan_read_only_devices(container, cgroups, plan);
}

}  // namespace meseta
