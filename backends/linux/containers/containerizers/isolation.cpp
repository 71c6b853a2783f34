#include "backends/linux/containers/containerizers/isolation.hpp"

#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstring>
#include <set>
#include <thread>
#include <utility>

#include "backends/linux/containers/common/kill_cgroup.hpp"
#include "backends/linux/containers/common/mounts.hpp"
#include "backends/linux/containers/common/network_folder.hpp"
#include "backends/linux/containers/common/network_members.hpp"
#include "backends/linux/containers/common/secret_files.hpp"
#include "backends/linux/containers/containerizers/confinement.hpp"
#include "backends/linux/containers/containerizers/container_network.hpp"
#include "backends/linux/containers/containerizers/known_isolators.hpp"
#include "backends/linux/containers/containerizers/requests.hpp"
#include "backends/linux/containers/containerizers/restrictions.hpp"
#include "backends/linux/containers/isolators/network/listening_ports.hpp"
#include "backends/linux/io/os/folder_tree.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

Result<void> remove_cgroup(const std::string& folder) {
  constexpr int kTries = 100;
  // Retry on EBUSY, because the kernel still counts a process in its cgroup for a moment after it
  // has ended.
  for (int i = 0; i < kTries && rmdir(folder.c_str()) != 0; ++i) {
    if (errno == ENOENT) break;  // meseta-init ended before it created the cgroup.
    if (errno != EBUSY || i + 1 == kTries) return refuse(folder + ": " + strerror(errno));
    std::this_thread::sleep_for(std::chrono::milliseconds(5));
  }
  return {};
}

std::string_view take_name(std::string_view& names) {
  const std::string_view name = names.substr(0, names.find(','));
  names.remove_prefix(std::min(name.size() + 1, names.size()));
  return name;
}

}  // namespace

Result<std::shared_ptr<const Isolation>> Isolation::make(std::string_view names,
                                                         const IsolationOptions& options,
                                                         const std::string& prefix) {
  const std::string& root = options.cgroups_root;
  if (root.empty() || root.starts_with('.') || root.find('/') != std::string::npos) {
    return refuse(prefix + "invalid cgroup name '" + root +
                  "'; expected a name that contains no '/' and does not begin with '.'");
  }
  const IsolatorTools tools{options, Cgroups(read_file("/proc/self/mountinfo").value_or(""),
                                             options.cgroups_root, options.cgroup_home)};
  const auto isolation = std::make_shared<Isolation>();
  isolation->cgroups_ = tools.cgroups;
  isolation->networks_defined_ = !options.cni.config_folder.empty();
  while (!names.empty()) {
    const std::string_view name = take_name(names);
    // This name is accepted but ignored, because named volumes need no isolator of their own.
    if (name == "docker/volume") continue;
    if (isolation->has(name)) return refuse(prefix + std::string(name) + " is given twice");
    auto isolator = make_isolator(name, tools);
    if (!isolator) return refuse(prefix + isolator.error().message);
    isolation->isolators_.push_back({std::string(name), *std::move(isolator)});
  }
  const bool plain = isolation->isolators_.empty();
  TRY(isolation->add_on_request(tools));
  // The order matters, because some isolators read what others have planned, such as the task's
  // capabilities.
  std::stable_sort(isolation->isolators_.begin(), isolation->isolators_.end(),
                   [](const NamedIsolator& a, const NamedIsolator& b) {
                     return planning_order(a.name) < planning_order(b.name);
                   });
  if (plain || geteuid() != 0) return isolation;
  if (auto freezer = tools.cgroups.enable("freezer")) isolation->freezer_ = *std::move(freezer);
  return isolation;
}

Result<void> Isolation::add_on_request(const IsolatorTools& tools) {
  std::string_view names = tools.options.on_request;
  if (names == "none") return {};
  std::set<std::string_view> known;
  for (const ContainerRequest& request : container_requests()) known.insert(request.isolator);
  const bool mounted = can_mount();
  const bool all = names == "all";
  std::set<std::string_view> chosen;
  while (!all && !names.empty()) chosen.insert(take_name(names));
  for (const std::string_view name : all ? known : chosen) {
    if (!known.contains(name)) {
      std::string list;
      for (const std::string_view each : known) list.append(list.empty() ? "" : ", ").append(each);
      return refuse("--isolation-on-request: '" + std::string(name) +
                    "': expected all, none, or one or more of " + list);
    }
    if (has(name) || (name == "filesystem/shared" && mounted)) continue;
    // With port mapping, CNI is not offered by default, because a task in a CNI network would
    // escape the limits on its traffic.
    if (all && name == "network/cni" && has("network/port_mapping")) continue;
    if (const std::string right = missing_privilege(name, tools); all && !right.empty()) {
      problems_[name] = std::string(name) + " needs " + right;
      continue;
    }
    auto isolator = make_isolator(name, tools);
    if (isolator) {
      isolators_.push_back({std::string(name), *std::move(isolator), true});
    } else if (all) {
      problems_[name] = isolator.error().message;
    } else {
      return refuse("--isolation-on-request: " + isolator.error().message);
    }
  }
  return {};
}

std::shared_ptr<const Isolation> Isolation::of(std::string name,
                                               std::unique_ptr<const Isolator> isolator) {
  const auto isolation = std::make_shared<Isolation>();
  isolation->isolators_.push_back({std::move(name), std::move(isolator)});
  return isolation;
}

bool Isolation::has(std::string_view name) const {
  return std::any_of(isolators_.begin(), isolators_.end(),
                     [&](const NamedIsolator& each) { return each.name == name; });
}

bool Isolation::lacks_isolator(const ContainerRequest& request, const api::Container& wants) const {
  if (!request.is_requested(wants)) return false;
  return request.isolator == "filesystem/shared" ? !can_mount() : !has(request.isolator);
}

std::string Isolation::problem_with(std::string_view isolator) const {
  const auto problem = problems_.find(isolator);
  return problem == problems_.end() ? "" : problem->second;
}

std::string Isolation::requirement_text(std::string_view isolator) const {
  const std::string problem = problem_with(isolator);
  return "needs --isolation=" + std::string(isolator) + " on this agent" +
         (problem.empty() ? "" : " (" + problem + ")");
}

// Without this check, a feature that no isolator provides would be ignored silently.
Result<void> Isolation::check(const api::Container& wants) const {
  TRY(check_beyond_isolators(wants));
  for (const ContainerRequest& request : container_requests()) {
    // If the operator has defined CNI networks, a network name may refer to one of them, so the
    // request must not be ignored.
    const bool essential =
        request.essential || (networks_defined_ && request.isolator == "network/cni");
    if (essential && lacks_isolator(request, wants)) {
      return refuse(std::string(request.field) + ": " + requirement_text(request.isolator));
    }
  }
  return {};
}

std::vector<std::string> Isolation::warnings(const ContainerConfig& container) const {
  const api::Container& wants = container.spec;
  std::vector<std::string> all = warnings_beyond_isolators(wants);
  const auto ignore = [&](const std::string& field, std::string_view isolator) {
    all.push_back(field + " is ignored: " + requirement_text(isolator));
  };
  for (const ContainerRequest& request : container_requests()) {
    if (!request.essential && lacks_isolator(request, wants))
      ignore(request.field, request.isolator);
  }
  for (const api::Container::Volume& volume : wants.volumes) {
    if (is_missing_device(wants, volume))
      all.push_back("the device " + volume.path + " is ignored: this machine does not have it");
  }
  constexpr std::int64_t kNone = INT64_MAX;
  if (wants.cpus_max.value_or(kNone) != kNone && !has("cgroups/cpu"))
    ignore("limits.cpus", "cgroups/cpu");
  if (wants.mem_max.value_or(kNone) != kNone && !has("cgroups/mem"))
    ignore("limits.mem", "cgroups/mem");
  if (wants.processes_max != 0 && !has("cgroups/pids")) ignore("pids_limit", "cgroups/pids");
  return all;
}

// Returns true if the isolator `named` takes part in planning this container. Both
// `filesystem/shared` and `filesystem/linux` can mount volumes, and only one of them may do so for
// a container.
bool Isolation::applies_to(const NamedIsolator& named, const api::Container& wants) const {
  std::string_view name = named.name;
  if (name == "filesystem/shared" && !wants.image.empty()) return false;
  if (name == "filesystem/linux" && wants.image.empty()) {
    name = "filesystem/shared";
    if (has(name)) return false;
  }
  return !named.on_request || asks_for(name, wants);
}

Result<ContainerPlan> Isolation::prepare(const ContainerConfig& container) const {
  TRY(check(container.spec));
  ContainerPlan plan;
  for (const NamedIsolator& each : isolators_) {
    if (!applies_to(each, container.spec)) continue;
    if (auto prepared = each.isolator->prepare(container, plan); !prepared) {
      return refuse(each.name + ": " + prepared.error().message);
    }
    if (each.on_request) TRY(prevent_escalation(each.name, container, plan));
  }
  const auto added = added_capabilities(container.spec, plan);
  TRY(added);
  TRY(plan_restrictions(container, *added, cgroups_, plan));
  if (container.spec.confined) TRY(confine(plan, *added));
  if (freezer_) {
    static_cast<void>(cgroup_in(*freezer_, container.id, plan));
  } else if (!plan.shared_pids.empty()) {
    // The shared PID namespace outlives the task, so a cgroup is needed to kill all processes of
    // the task.
    const auto freezer = cgroups_.enable("freezer");
    if (!freezer) {
      return refuse("container.linux_info.share_pid_namespace: a task in a group needs a cgroup: " +
                    freezer.error().message);
    }
    static_cast<void>(cgroup_in(*freezer, container.id, plan));
  }
  return plan;
}

Result<void> Isolation::connect(const ContainerPlan& plan, const std::string& task) const {
  TRY(connect_network(plan, task));
  // The bandwidth of a task group depends on the CPUs of all its tasks, so it is updated when a
  // task joins.
  if (plan.network.port_mapping && !plan.network.member.empty()) TRY(reconnect(plan));
  for (const NamedIsolator& each : isolators_) {
    if (auto created = each.isolator->create(plan); !created) {
      static_cast<void>(disconnect_network(plan));
      return refuse(each.name + ": " + created.error().message);
    }
  }
  return {};
}

Result<void> Isolation::clean_up(const ContainerPlan& plan) const {
  Result<void> result;
  for (auto name = plan.modules.rbegin(); name != plan.modules.rend(); ++name) {
    const auto found = std::find_if(isolators_.begin(), isolators_.end(),
                                    [&](const NamedIsolator& each) { return each.name == *name; });
    const Result<void> removed = found == isolators_.end()
                                     ? refuse(
                                           "the agent no longer uses this isolator, so it cannot "
                                           "clean up what the isolator created")
                                     : found->isolator->clean_up(plan);
    if (!removed) result = refuse(*name + ": " + removed.error().message);
  }
  return result;
}

Result<void> Isolation::connect_network(const ContainerPlan& plan, const std::string& task) const {
  if (plan.network.folder.empty()) return {};
  const NetworkFolder folder(plan.network.folder);
  const NetworkMembers members(folder.path());
  if (!members.connected()) {
    // An earlier member of the group has left an incomplete network behind, so remove that first.
    if (folder.exists()) TRY(disconnect_network(plan, members));
    TRY(folder.make(task, plan.docker.socket.empty()));
    for (const NamedIsolator& each : isolators_) {
      if (auto connected = each.isolator->connect(plan); !connected) {
        static_cast<void>(disconnect_network(plan, members));
        return refuse(each.name + ": " + connected.error().message);
      }
    }
  }
  return plan.network.member.empty() ? Result<void>() : members.add(plan.network.member, task);
}

Result<void> Isolation::reconnect(const ContainerPlan& plan) const {
  ContainerPlan whole = plan;
  std::optional<NetworkMembers> members;
  if (!plan.network.member.empty()) {
    if (!members.emplace(plan.network.folder).connected()) return {};
    whole.network.cpus_milli = members->cpus_milli();
  }
  for (const NamedIsolator& each : isolators_) TRY(each.isolator->reconnect(whole));
  return {};
}

void Isolation::resize(const ContainerPlan& plan, const ContainerConfig& container) const {
  for (const NamedIsolator& each : isolators_) each.isolator->resize(plan, container);
}

std::optional<Limitation> Isolation::limitation(const ContainerPlan& plan, bool alarmed) const {
  for (const NamedIsolator& each : isolators_) {
    if (auto found = each.isolator->limitation(plan, alarmed)) return found;
  }
  return std::nullopt;
}

int Isolation::alarm_descriptor(const ContainerPlan& plan) const {
  for (const NamedIsolator& each : isolators_) {
    if (const int alarm = each.isolator->alarm_descriptor(plan); alarm >= 0) return alarm;
  }
  return -1;
}

std::shared_ptr<const void> Isolation::start_sampling(const ContainerPlan& plan) const {
  std::vector<std::shared_ptr<const void>> all;
  for (const NamedIsolator& each : isolators_) {
    if (auto counts = each.isolator->start_sampling(plan)) all.push_back(std::move(counts));
  }
  return all.empty() ? nullptr : std::make_shared<decltype(all)>(std::move(all));
}

std::optional<Limitation> Isolation::inspect(const ContainerPlan& plan) const {
  for (const NamedIsolator& each : isolators_) {
    if (auto found = each.isolator->inspect(plan)) return found;
  }
  return std::nullopt;
}

void Isolation::measure(const ContainerPlan& plan, ContainerUsage& usage) const {
  for (const NamedIsolator& each : isolators_) each.isolator->measure(plan, usage);
}

std::shared_ptr<const ListeningPorts> Isolation::listening_ports() const {
  for (const NamedIsolator& each : isolators_) {
    if (each.name == "network/ports")
      return std::static_pointer_cast<const ListeningPorts>(each.isolator);
  }
  return nullptr;
}

ContainerSteps remove_container(const ContainerPlan& plan) {
  ContainerSteps steps;
  static_cast<void>(steps.run_step("destroy", [&]() -> Result<void> {
    for (const ContainerPlan::Cgroup& cgroup : plan.cgroups) kill_cgroup(cgroup.folder);
    return {};
  }));
  static_cast<void>(steps.run_step("cleanup", [&]() -> Result<void> {
    Result<void> result = disconnect_network(plan);
    for (auto cgroup = plan.cgroups.rbegin(); cgroup != plan.cgroups.rend(); ++cgroup) {
      if (auto removed = remove_cgroup(cgroup->folder); !removed) result = removed;
    }
    remove_secret_files(plan.secrets);
    if (!plan.scratch.empty()) remove_tree(plan.scratch);
    if (!plan.image_use.empty()) ::unlink(plan.image_use.c_str());
    return result;
  }));
  return steps;
}

}  // namespace meseta
