#include "backends/linux/containerizers/isolation.hpp"

#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstring>
#include <thread>
#include <utility>

#include "backends/linux/container/kill_cgroup.hpp"
#include "backends/linux/container/network_folder.hpp"
#include "backends/linux/containerizers/container_network.hpp"
#include "backends/linux/containerizers/known_isolators.hpp"
#include "backends/linux/isolators/network/listening_ports.hpp"
#include "backends/linux/os/folder_tree.hpp"
#include "backends/linux/os/read_file.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

Result<void> remove_cgroup(const std::string& folder) {
  constexpr int kTries = 100;
  // The kernel counts a process for a moment after its end.
  for (int i = 0; i < kTries && rmdir(folder.c_str()) != 0; ++i) {
    if (errno == ENOENT) break;  // The init did not come so far.
    if (errno != EBUSY || i + 1 == kTries) return refuse(folder + ": " + strerror(errno));
    std::this_thread::sleep_for(std::chrono::milliseconds(5));
  }
  return {};
}

}  // namespace

Result<std::shared_ptr<const Isolation>> Isolation::make(std::string_view names,
                                                         const IsolationOptions& options) {
  const std::string& root = options.cgroups_root;
  if (root.empty() || root.starts_with('.') || root.find('/') != std::string::npos) {
    return refuse("invalid cgroup name '" + root +
                  "'; expected a name without / that does not begin with .");
  }
  const IsolatorTools tools{options, Cgroups(read_file("/proc/self/mountinfo").value_or(""),
                                             options.cgroups_root, options.cgroup_home)};
  const auto isolation = std::make_shared<Isolation>();
  isolation->networks_defined_ = !options.cni.config_folder.empty();
  while (!names.empty()) {
    const std::size_t end = std::min(names.find(','), names.size());
    const std::string_view name = names.substr(0, end);
    names.remove_prefix(std::min(end + 1, names.size()));
    if (isolation->has(name)) return refuse(std::string(name) + " is given twice");
    auto made = make_isolator(name, tools);
    TRY(made);
    isolation->isolators_.push_back({std::string(name), *std::move(made)});
  }
  // Some need what others have planned, such as the task's capabilities.
  std::stable_sort(isolation->isolators_.begin(), isolation->isolators_.end(),
                   [](const Named& a, const Named& b) {
                     return planning_order(a.name) < planning_order(b.name);
                   });
  if (isolation->isolators_.empty() || geteuid() != 0) return isolation;
  if (auto freezer = tools.cgroups.enable("freezer")) isolation->freezer_ = *std::move(freezer);
  return isolation;
}

std::shared_ptr<const Isolation> Isolation::of(std::string name,
                                               std::unique_ptr<const Isolator> isolator) {
  const auto isolation = std::make_shared<Isolation>();
  isolation->isolators_.push_back({std::move(name), std::move(isolator)});
  return isolation;
}

bool Isolation::has(std::string_view name) const {
  return std::any_of(isolators_.begin(), isolators_.end(),
                     [&](const Named& each) { return each.name == name; });
}

// Without this, what no isolator provides would be left out silently.
Result<void> Isolation::check(const api::Container& wants) const {
  if (wants.type == api::Container::Type::Docker) {
    return refuse("this agent cannot run Docker containers");
  }
  const bool files = has("filesystem/shared") || has("filesystem/linux");
  const auto need = [](const std::string& what, const char* isolator) {
    return refuse(what + " need --isolation=" + isolator + " on this agent");
  };
  if (!wants.volumes.empty() && !files) return need("volumes", "filesystem/shared");
  if (!wants.image.empty() && !has("filesystem/linux")) return need("images", "filesystem/linux");
  if (!wants.limits.empty() && !has("posix/rlimits")) return need("limits", "posix/rlimits");
  const bool networks = networks_defined_ && !wants.networks.empty();
  if (networks && !has("network/cni")) return need("networks", "network/cni");
  const bool capabilities = wants.capabilities || wants.bounding;
  if (capabilities && !has("linux/capabilities")) return need("capabilities", "linux/capabilities");
  if (!wants.seccomp.empty() && !has("linux/seccomp")) {
    return need("seccomp profiles", "linux/seccomp");
  }
  return {};
}

// The launcher itself acts as the executor of a group, which has no namespaces to share. Those of
// the agent would show the task more than it asked for.
Result<void> Isolation::check_group(const ContainerConfig& container) const {
  const api::Container& wants = container.wants;
  if (container.parent.empty()) return {};
  if (wants.share_pid_namespace && (has("namespaces/pid") || !wants.image.empty())) {
    return refuse("share_pid_namespace: containers of a group cannot share a PID namespace");
  }
  if (wants.share_ipc_namespace && has("namespaces/ipc")) {
    return refuse("ipc_mode SHARE_PARENT: containers of a group cannot share an IPC namespace");
  }
  return {};
}

Result<ContainerPlan> Isolation::prepare(const ContainerConfig& container) const {
  TRY(check(container.wants));
  TRY(check_group(container));
  ContainerPlan plan;
  for (const Named& each : isolators_) {
    if (auto prepared = each.isolator->prepare(container, plan); !prepared) {
      return refuse(each.name + ": " + prepared.error().message);
    }
  }
  if (freezer_) static_cast<void>(cgroup_in(*freezer_, container.id, plan));
  return plan;
}

Result<void> Isolation::connect(const ContainerPlan& plan, const std::string& task) const {
  TRY(connect_network(plan, task));
  for (const Named& each : isolators_) {
    if (auto made = each.isolator->create(plan); !made) {
      static_cast<void>(disconnect_network(plan));
      return refuse(each.name + ": " + made.error().message);
    }
  }
  return {};
}

Result<void> Isolation::clean_up(const ContainerPlan& plan) const {
  Result<void> result;
  for (auto name = plan.modules.rbegin(); name != plan.modules.rend(); ++name) {
    const auto found = std::find_if(isolators_.begin(), isolators_.end(),
                                    [&](const Named& each) { return each.name == *name; });
    const Result<void> removed = found == isolators_.end()
                                     ? refuse("the agent no longer uses it, so what it made stays")
                                     : found->isolator->clean_up(plan);
    if (!removed) result = refuse(*name + ": " + removed.error().message);
  }
  return result;
}

Result<void> Isolation::connect_network(const ContainerPlan& plan, const std::string& task) const {
  if (plan.network.folder.empty()) return {};
  TRY(NetworkFolder(plan.network.folder).make(task));
  for (const Named& each : isolators_) {
    if (auto connected = each.isolator->connect(plan); !connected) {
      static_cast<void>(disconnect_network(plan));
      return refuse(each.name + ": " + connected.error().message);
    }
  }
  return {};
}

Result<void> Isolation::reconnect(const ContainerPlan& plan) const {
  for (const Named& each : isolators_) TRY(each.isolator->reconnect(plan));
  return {};
}

void Isolation::resize(const ContainerPlan& plan, const ContainerConfig& container) const {
  for (const Named& each : isolators_) each.isolator->resize(plan, container);
}

std::optional<Limitation> Isolation::limitation(const ContainerPlan& plan, bool alarmed) const {
  for (const Named& each : isolators_) {
    if (auto found = each.isolator->limitation(plan, alarmed)) return found;
  }
  return std::nullopt;
}

int Isolation::alarm(const ContainerPlan& plan) const {
  for (const Named& each : isolators_) {
    if (const int alarm = each.isolator->alarm(plan); alarm >= 0) return alarm;
  }
  return -1;
}

std::shared_ptr<const void> Isolation::count(const ContainerPlan& plan) const {
  for (const Named& each : isolators_) {
    if (auto counts = each.isolator->count(plan)) return counts;
  }
  return nullptr;
}

std::optional<Limitation> Isolation::inspect(const ContainerPlan& plan) const {
  for (const Named& each : isolators_) {
    if (auto found = each.isolator->inspect(plan)) return found;
  }
  return std::nullopt;
}

void Isolation::measure(const ContainerPlan& plan, ContainerUsage& usage) const {
  for (const Named& each : isolators_) each.isolator->measure(plan, usage);
}

std::shared_ptr<const ListeningPorts> Isolation::listening_ports() const {
  for (const Named& each : isolators_) {
    if (each.name == "network/ports")
      return std::static_pointer_cast<const ListeningPorts>(each.isolator);
  }
  return nullptr;
}

ContainerSteps remove_container(const ContainerPlan& plan) {
  ContainerSteps steps;
  static_cast<void>(steps.take("destroy", [&]() -> Result<void> {
    for (const ContainerPlan::Cgroup& cgroup : plan.cgroups) kill_cgroup(cgroup.folder);
    return {};
  }));
  static_cast<void>(steps.take("cleanup", [&]() -> Result<void> {
    Result<void> result = disconnect_network(plan);
    for (auto cgroup = plan.cgroups.rbegin(); cgroup != plan.cgroups.rend(); ++cgroup) {
      if (auto removed = remove_cgroup(cgroup->folder); !removed) result = removed;
    }
    if (!plan.scratch.empty()) remove_tree(plan.scratch);
    if (!plan.image_use.empty()) ::unlink(plan.image_use.c_str());
    return result;
  }));
  return steps;
}

}  // namespace meseta
