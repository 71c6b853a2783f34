#include "backends/linux/accounts/task_limits.hpp"

#include <algorithm>
#include <variant>

#include "api/command.hpp"
#include "api/container.hpp"
#include "backends/linux/containers/common/persistent_volume.hpp"
#include "engine/base/try.hpp"
#include "engine/master/authorization.hpp"
#include "engine/resources/text_cursor.hpp"
#include "services/abilities/container_rights.hpp"
#include "services/reconcile/instance_launch.hpp"

namespace meseta::accounts {

namespace {

void add_network(const std::string& name, TaskAccess& to) {
  if (!name.empty() && name != "host" && name != "bridge" && name != "none")
    to.networks.push_back(name);
}

void add_volume(const api::Container::Volume& volume, const Names& linkless, bool in_docker,
                TaskAccess& to) {
  using From = api::Container::Volume::From;
  if (volume.from == From::Secret) return;
  if (volume.from == From::Host &&
      volume.propagation != api::Container::Volume::Propagation::Both) {
    to.host_paths.push_back(volume.path);
  } else if (volume.from != From::Sandbox && volume.from != From::Parent) {
    to.privileges.emplace_back("volumes: a named or propagating volume");
  } else if (in_docker && !has_name(linkless, volume.path)) {
    // The Docker engine follows symbolic links as root, and a fetched archive or another task may
    // have created such a link in the sandbox.
    to.privileges.emplace_back(
        "volumes: with Docker, mounting a sandbox path that is not a persistent volume");
  }
}

void add_container(const api::Container& wants, const Names& persistent, TaskAccess& to) {
  const std::pair<bool, const char*> privileges[]{
      {wants.docker.privileged, "docker.privileged"},
      {!wants.docker.parameters.empty(), "docker.parameters"},
      {wants.capabilities || wants.bounding || wants.kept_capabilities,
       "linux_info: a set of capabilities"},
      {!wants.added_capabilities.empty(), "capabilities set by a label"},
      {!wants.sysctls.empty(), "sysctls set by a label"},
      {wants.share_pid_namespace, "linux_info.share_pid_namespace"},
      {wants.share_ipc_namespace, "linux_info.ipc_mode"},
      {wants.seccomp_unconfined || !wants.seccomp.empty(), "linux_info.seccomp"},
      {!wants.limits.empty(), "rlimit_info"}};
  for (const auto& [asked, field] : privileges) {
    if (asked) to.privileges.push_back("container." + std::string(field));
  }
  to.host_paths = wants.read_only_devices;
  add_network(wants.docker.network, to);
  for (const auto& network : wants.networks) {
    // With CNI, `bridge` is not a standard network but a name that an operator has chosen, so it
    // needs a grant too.
    if (network.name != "host") to.networks.push_back(network.name);
  }
  for (const auto& volume : wants.volumes)
    add_volume(volume, persistent, wants.type == api::Container::Type::Docker, to);
}

// Returns a description of the process that the agent starts for `task`: the task itself, or its
// custom executor.
TaskInfo process_of(const TaskInfo& task, const Ref<ExecutorInfo>& executor) {
  TaskInfo process = task;
  process.executor = executor;
  process.command = !executor || !executor->custom;
  if (!process.command) {
    process.payload = executor->payload;
    process.user = executor->user;
  }
  return process;
}

Result<void> check_process(const Account& account, const FrameworkInfo& framework,
                           const TaskInfo& process) {
  const api::Container wants = api::container_of(process);
  if (!wants.private_address.empty()) return refuse("the private network is only for services");
  TaskAccess access;
  if (wants.image.empty()) access.users = {master::user_of(framework, process).str()};
  Names persistent;
  if (!wants.volumes.empty()) {
    for (const auto& volume : persistent_volumes_of_container(process))
      persistent.push_back(volume.target);
  }
  add_container(wants, persistent, access);
  for (const auto& file : api::command_of(process).value_or(api::Command()).files)
    access.uris.push_back(file.uri);
  return check_access(account.principal, account.rights, access);
}

class LaunchLimiter {
 public:
  LaunchLimiter(const Account* account, const FrameworkInfo& framework, bool is_namespace)
      : account_(account), framework_(framework), is_namespace_(is_namespace) {}

  void limit(Ref<TaskInfo>& sent, const Ref<ExecutorInfo>& executor) const {
    // A task without resources could not be parsed, and the master refuses it anyway.
    if (!sent->resources) return;
    const TaskInfo process = process_of(*sent, executor);
    TaskInfo task = *sent;
    if (const auto allowed = check(process); !allowed) {
      task.resources = nullptr;
      task.payload = Text(allowed.error().message);
    } else if (is_root_of_machine(process)) {
      return;
    } else if (process.command) {
      api::confine(task);
    } else if (task.executor) {
      task.executor = confined(task.executor);
    }
    sent = make_ref(std::move(task));
  }

  [[nodiscard]] static Ref<ExecutorInfo> confined(const Ref<ExecutorInfo>& executor) {
    if (!executor || !executor->custom) return executor;
    ExecutorInfo marked = *executor;
    api::confine(marked);
    return make_ref(std::move(marked));
  }

 private:
  [[nodiscard]] Result<void> check(const TaskInfo& process) const {
    if (is_namespace_) return {};
    if (account_ == nullptr) return refuse("the framework's principal has no account");
    return check_process(*account_, framework_, process);
  }

  [[nodiscard]] bool is_root_of_machine(const TaskInfo& process) const {
    return master::user_of(framework_, process).view() == "root" &&
           api::container_of(process).image.empty();
  }

  const Account* account_;
  const FrameworkInfo& framework_;
  const bool is_namespace_;
};

}  // namespace

TaskAccess access_of(const services::TaskSpec& task, const std::string& user) {
  TaskAccess access{
      .in_private_network = task.private_network, .is_service_or_job = true, .uris = task.uris};
  const std::string& own_user = task.user.empty() ? user : task.user;
  if (task.image.empty()) access.users.push_back(own_user);
  for (const services::Companion* const one : services::companions_of(task)) {
    if (one->image.empty() && task.image.empty())
      access.users.push_back(one->user.empty() ? own_user : one->user);
  }
  for (const services::Volume& volume : task.volumes) access.host_paths.push_back(volume.host);
  for (const services::Volume& device : task.container.devices)
    access.host_paths.push_back(device.host);
  if (!services::granted_capabilities(task.container).empty())
    access.privileges.emplace_back("capabilities");
  for (const auto& [name, value] : task.container.sysctls) {
    if (!services::is_harmless_sysctl(name))
      access.privileges.push_back("sysctls: " + quote_input(name));
  }
  for (const auto& limit : task.container.rlimits) {
    // These limits would let a task get the CPU ahead of other teams' tasks.
    if (limit.name == "NICE" || limit.name == "RTPRIO")
      access.privileges.emplace_back("rlimits: nice or rtprio");
  }
  add_network(task.network, access);
  return access;
}

void drop_ungranted_sysctls(const Rights& rights, services::ServiceSpec& spec) {
  std::string names;
  std::erase_if(spec.task.container.sysctls, [&](const services::ContainerSettings::Pair& one) {
    if (is_unlimited(rights) || services::is_harmless_sysctl(one.name)) return false;
    names += (names.empty() ? "" : ", ") + one.name;
    return true;
  });
  if (names.empty()) return;
  spec.terms.warnings.push_back("it runs without its sysctls " + names +
                                ", because setting them requires an account with --privileged");
}

void limit_launches(const Account* account, const FrameworkInfo& framework, bool is_namespace,
                    std::vector<Operation>& operations) {
  if (!is_namespace && account != nullptr && is_unlimited(account->rights) &&
      !account->rights.private_network)
    return;
  const LaunchLimiter limiter(account, framework, is_namespace);
  for (Operation& operation : operations) {
    if (auto* const launch = std::get_if<Operation::Launch>(&operation.content)) {
      for (Ref<TaskInfo>& task : launch->tasks) limiter.limit(task, Ref(task->executor));
    } else if (auto* const group = std::get_if<Operation::LaunchGroup>(&operation.content)) {
      for (Ref<TaskInfo>& task : group->tasks) limiter.limit(task, group->executor);
      group->executor = LaunchLimiter::confined(group->executor);
    }
  }
}

}  // namespace meseta::accounts
