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

tl::unexpected<Refusal> not_granted(const Rights& rights, const std::string& what,
                                    const std::string& flag) {
  std::string key = flag.substr(2);
  std::ranges::replace(key, '-', '_');
  return refuse(what + " needs a grant of an admin: " +
                (rights.by_flag ? key + " in --teams" : flag + " of `meseta account add`"));
}

Result<void> check_user(const Rights& rights, const std::string& image, const std::string& user) {
  if (!image.empty() || has_name(rights.users, user)) return {};
  if (!rights.users.empty()) {
    return refuse("without an image the account runs tasks only as " +
                  separated(rights.users, " or ") + ", not as " + quote_input(user) +
                  "; name that user, or an image");
  }
  return not_granted(rights, "a command without an image runs on the machine, which", "--users");
}

// The fetcher runs on the machine, and other schemes read its files or start its programs.
Result<void> check_uri(const Rights& rights, const std::string& uri) {
  for (const char* const scheme : {"http://", "https://", "ftp://", "ftps://"}) {
    if (uri.starts_with(scheme)) return {};
  }
  return not_granted(rights, "uris: another place than a server of HTTP or FTP", "--privileged");
}

Result<void> check_mounted_path(const Rights& rights, const std::string& path) {
  if (has_name(rights.host_paths, path.substr(0, path.find_last_not_of('/') + 1))) return {};
  return not_granted(rights, "volumes: the path " + quote_input(path) + " of the machine",
                     "--host-paths");
}

Result<void> check_network(const Rights& rights, const std::string& name) {
  const bool is_standard = name.empty() || name == "host" || name == "bridge" || name == "none";
  if (is_standard || has_name(rights.networks, name)) return {};
  return not_granted(rights, "the network " + quote_input(name), "--networks");
}

Result<void> check_volume(const Rights& rights, const api::Container::Volume& volume,
                          const Names& linkless, bool in_docker) {
  using From = api::Container::Volume::From;
  if (volume.from == From::Secret) return {};
  if (volume.from == From::Host && volume.propagation != api::Container::Volume::Propagation::Both)
    return check_mounted_path(rights, volume.path);
  if (volume.from != From::Sandbox && volume.from != From::Parent)
    return not_granted(rights, "volumes: a named or propagating volume", "--privileged");
  // The engine follows links as root, and an archive or another task can have made one.
  if (!in_docker || has_name(linkless, volume.path)) return {};
  return not_granted(rights,
                     "volumes: with Docker, a part of the sandbox that is no persistent volume",
                     "--privileged");
}

Result<void> check_container(const Rights& rights, const api::Container& wants,
                             const Names& persistent) {
  const std::pair<bool, const char*> privileges[]{
      {wants.docker.privileged, "docker.privileged"},
      {!wants.docker.parameters.empty(), "docker.parameters"},
      {wants.capabilities || wants.bounding || wants.kept_capabilities,
       "linux_info: a set of capabilities"},
      {!wants.added_capabilities.empty(), "capabilities by a label"},
      {!wants.sysctls.empty(), "sysctls by a label"},
      {wants.share_pid_namespace, "linux_info.share_pid_namespace"},
      {wants.share_ipc_namespace, "linux_info.ipc_mode"},
      {wants.seccomp_unconfined || !wants.seccomp.empty(), "linux_info.seccomp"},
      {!wants.limits.empty(), "rlimit_info"}};
  for (const auto& [asked, field] : privileges) {
    if (asked) return not_granted(rights, "container." + std::string(field), "--privileged");
  }
  for (const std::string& device : wants.read_only_devices) TRY(check_mounted_path(rights, device));
  if (!wants.private_address.empty()) return refuse("the private network is only for services");
  TRY(check_network(rights, wants.docker.network));
  for (const auto& network : wants.networks) {
    // Of CNI, also `bridge` is a network that an operator has named.
    if (network.name != "host" && !has_name(rights.networks, network.name))
      return not_granted(rights, "the network " + quote_input(network.name), "--networks");
  }
  for (const auto& volume : wants.volumes)
    TRY(check_volume(rights, volume, persistent, wants.type == api::Container::Type::Docker));
  return {};
}

// What the agent starts for the task: the task itself, or its custom executor.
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

Result<void> check_process(const Rights& rights, const FrameworkInfo& framework,
                           const TaskInfo& process) {
  const api::Container wants = api::container_of(process);
  TRY(check_user(rights, wants.image, master::user_of(framework, process).str()));
  Names persistent;
  if (!wants.volumes.empty()) {
    for (const auto& volume : persistent_volumes_of_container(process))
      persistent.push_back(volume.target);
  }
  TRY(check_container(rights, wants, persistent));
  for (const auto& file : api::command_of(process).value_or(api::Command()).files)
    TRY(check_uri(rights, file.uri));
  return {};
}

class LaunchLimiter {
 public:
  LaunchLimiter(const Account* account, const FrameworkInfo& framework, bool is_namespace)
      : account_(account), framework_(framework), is_namespace_(is_namespace) {}

  void limit(Ref<TaskInfo>& sent, const Ref<ExecutorInfo>& executor) const {
    if (!sent->resources) return;  // It could not be read, and the master refuses it.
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
    if (account_ == nullptr) return refuse("the principal of the framework has no account");
    return check_process(account_->rights, framework_, process);
  }

  [[nodiscard]] bool is_root_of_machine(const TaskInfo& process) const {
    return master::user_of(framework_, process).view() == "root" &&
           api::container_of(process).image.empty();
  }

  const Account* account_;
  const FrameworkInfo& framework_;
  const bool is_namespace_;
};

bool is_unlimited(const Rights& rights) { return rights.role == Role::Admin || rights.privileged; }

}  // namespace

Result<void> check_service(const Rights& rights, const services::TaskSpec& task,
                           const std::string& user) {
  if (rights.private_network && !task.private_network) {
    return refuse(
        "an admin requires the private network; expected private_network: true in the "
        "file, and no network: host");
  }
  if (is_unlimited(rights)) return {};
  const std::string& own_user = task.user.empty() ? user : task.user;
  TRY(check_user(rights, task.image, own_user));
  for (const services::Companion* const one : services::companions_of(task)) {
    TRY(check_user(rights, one->image.empty() ? task.image : one->image,
                   one->user.empty() ? own_user : one->user));
  }
  for (const services::Volume& volume : task.volumes) TRY(check_mounted_path(rights, volume.host));
  for (const services::Volume& device : task.container.devices)
    TRY(check_mounted_path(rights, device.host));
  if (!services::granted_capabilities(task.container).empty())
    return not_granted(rights, "capabilities", "--privileged");
  for (const auto& [name, value] : task.container.sysctls) {
    if (!services::is_harmless_sysctl(name))
      return not_granted(rights, "sysctls: " + quote_input(name), "--privileged");
  }
  for (const auto& limit : task.container.rlimits) {
    // With these a task would run before those of other teams.
    if (limit.name == "NICE" || limit.name == "RTPRIO")
      return not_granted(rights, "rlimits: nice or rtprio", "--privileged");
  }
  for (const std::string& uri : task.uris) TRY(check_uri(rights, uri));
  return check_network(rights, task.network);
}

void leave_out_ungranted_sysctls(const Rights& rights, services::ServiceSpec& spec) {
  std::string names;
  std::erase_if(spec.task.container.sysctls, [&](const services::ContainerSettings::Pair& one) {
    if (is_unlimited(rights) || services::is_harmless_sysctl(one.name)) return false;
    names += (names.empty() ? "" : ", ") + one.name;
    return true;
  });
  if (names.empty()) return;
  spec.terms.warnings.push_back("it runs without its sysctls " + names +
                                ", for which its account needs --privileged");
}

Result<void> check_published(const Rights& rights, const services::Terms& terms) {
  for (const services::PublishedPort& one : terms.published) {
    const std::string port = std::to_string(one.port);
    if (is_unlimited(rights) || has_name(rights.ports, port)) continue;
    return not_granted(rights, "publish: the port " + port, "--ports");
  }
  return {};
}

void limit_launches(const Account* account, const FrameworkInfo& framework, bool is_namespace,
                    std::vector<Operation>& operations) {
  if (!is_namespace && account != nullptr && is_unlimited(account->rights)) return;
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
