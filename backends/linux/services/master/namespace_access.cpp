#include "backends/linux/services/master/namespace_access.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "backends/linux/accounts/task_limits.hpp"
#include "engine/base/try.hpp"
#include "services/dependency_graph.hpp"
#include "services/network/name_consent.hpp"
#include "services/reconcile/instance_launch.hpp"

namespace meseta {

namespace {

std::optional<Text> unless_empty(const std::string& name) {
  return name.empty() ? std::nullopt : std::optional(Text(name));
}

// Returns the jobs that `change` can start indirectly, because they run after a job that the change
// names. It considers the dependencies both before and after the change.
std::vector<const services::Service*> jobs_started_by(const services::Change& change,
                                                      const services::State& state) {
  const std::set<std::string> later = services::followers_with(state, change.stack);
  std::map<std::string, std::vector<const services::Service*>> next;
  for (const services::Service& one : state.services) {
    if (one.removed || (!one.job.follows && !later.contains(one.name))) continue;
    for (const std::string& name : one.terms.depends_on) {
      const services::Service* const first = state.find(name);
      if (first != nullptr && first->terms.job) next[name].push_back(&one);
    }
  }
  std::vector<std::string> open;
  for (const auto& subject : change.subjects) open.push_back(subject.name);
  for (const auto& spec : change.stack.services) open.push_back(spec.name);
  std::set<std::string> seen(open.begin(), open.end());
  std::vector<const services::Service*> started;
  while (!open.empty()) {
    const auto& followers = next[open.back()];
    open.pop_back();
    for (const services::Service* const one : followers) {
      if (!seen.insert(one->name).second) continue;
      started.push_back(one);
      open.push_back(one->name);
    }
  }
  return started;
}

}  // namespace

bool NamespaceAccess::is_granted(Action action) const {
  return authorizer_.grants({.principal = unless_empty(parties_.caller)}, action,
                            {.value = Text(parties_.space)});
}

bool NamespaceAccess::may_change() const {
  if (has_account()) return is_granted(Action::ChangeNamespaces);
  if (parties_.rights && !accounts::has_name(parties_.rights->namespaces, parties_.space))
    return false;
  if (!parties_.owner.empty()) {
    return parties_.caller == parties_.owner || is_granted(Action::ChangeNamespaces);
  }
  return authorizer_.permits({.principal = unless_empty(parties_.caller)}, Action::ChangeNamespaces,
                             {.value = Text(parties_.space)});
}

bool NamespaceAccess::may_see() const { return may_change() || is_granted(Action::ViewNamespaces); }

Result<void> NamespaceAccess::require(Action action, const std::string& object,
                                      const std::string& service, const std::string& deed) const {
  for (const std::string* const who : {&parties_.caller, &parties_.owner}) {
    if (authorizer_.permits({.principal = unless_empty(*who)}, action,
                            {.value = unless_empty(object)})) {
      continue;
    }
    if (parties_.rights && parties_.rights->from_teams_flag)
      return refuse(service + ": --teams or an ACL does not let '" + *who + "' " + deed);
    if (parties_.rights) return refuse(service + ": the account " + *who + " may not " + deed);
    return refuse(service + ": the ACL " + std::string(name_of(action)) + " does not let " +
                  (who == &parties_.caller ? "the caller " : "the namespace's owner ") +
                  (who->empty() ? "without a principal" : "'" + *who + "'") + " " + deed);
  }
  return {};
}

Result<void> NamespaceAccess::require_role(const std::string& service,
                                           const std::string& role) const {
  return require(Action::RegisterFrameworks, role, service, "use the role '" + role + "'");
}

Result<void> NamespaceAccess::check_task(const std::string& service, const services::TaskSpec& task,
                                         std::span<const services::PublishedPort> ports) const {
  const auto run_as = [&](const std::string& named, const std::string& image) {
    if (named.empty() && !image.empty()) {
      return require(
          Action::RunTasks, "root", service,
          "run tasks as 'root', which is required to run as the image's user; set `user` "
          "in the file");
    }
    const std::string& user = named.empty() ? parties_.user : named;
    return require(Action::RunTasks, user, service, "run tasks as '" + user + "'");
  };
  TRY(require_role(service, task.role));
  if (parties_.rights) {
    accounts::TaskAccess access = accounts::access_of(task, parties_.user);
    for (const services::PublishedPort& one : ports)
      access.ports.push_back(std::to_string(one.port));
    const auto granted = accounts::check_access(parties_.caller, *parties_.rights, access);
    if (!granted) return refuse(service + ": " + granted.error().message);
  }
  TRY(run_as(task.user, task.image));
  for (const services::Companion* const one : services::companions_of(task)) {
    TRY(run_as(one->user.empty() ? task.user : one->user,
               one->image.empty() ? task.image : one->image));
  }
  if (task.data.empty()) return {};
  const std::string role = " for the role '" + task.role + "'";
  TRY(require(Action::ReserveResources, task.role, service, "reserve disk" + role));
  return require(Action::CreateVolumes, task.role, service, "create volumes" + role);
}

void NamespaceAccess::drop_denied_sysctls(services::Stack& stack) const {
  if (stack.project.empty() || !parties_.rights) return;
  for (services::ServiceSpec& spec : stack.services)
    accounts::drop_ungranted_sysctls(*parties_.rights, spec);
}

std::vector<std::string> NamespaceAccess::unagreed_names(const std::string& service,
                                                         const services::Terms& next,
                                                         const services::Terms* present) const {
  const std::optional<accounts::Rights>& rights = parties_.rights;
  return services::names_pending_consent(service, next, present, [&](const std::string& space) {
    return !rights || rights->role != accounts::Role::Team ||
           accounts::has_name(rights->namespaces, space);
  });
}

Result<void> NamespaceAccess::check_running(const services::Service& service) const {
  TRY(check_task(service.name, service.target.task));
  const bool by_other = parties_.caller != parties_.owner;
  return by_other && service.stable ? check_task(service.name, service.stable->task)
                                    : Result<void>();
}

Result<void> NamespaceAccess::check_subject(services::Change::Kind kind, std::uint32_t version,
                                            const services::Service& service) const {
  using Asked = services::Change::Kind;
  const std::string& name = service.name;
  // Skip this check for the owner, who must always be able to remove or replace a service that it
  // is no longer allowed to run.
  if (parties_.caller != parties_.owner) TRY(check_running(service));
  if (kind == Asked::Down || kind == Asked::Up || kind == Asked::ResumeRunning ||
      kind == Asked::ResumeStored)
    return {};
  if (kind == Asked::MoveData || kind == Asked::ImportData)
    TRY(check_task(name, service.target.task));
  // Moves and imports also need the right to destroy volumes, because a failed copy is destroyed.
  if (kind == Asked::DeleteData || kind == Asked::ForgetData || kind == Asked::MoveData ||
      kind == Asked::ImportData) {
    TRY(require_role(name, service.target.task.role));
    TRY(require(Action::DestroyVolumes, parties_.owner, name, "destroy its volumes"));
    return require(Action::UnreserveResources, parties_.owner, name, "unreserve its disk");
  }
  if (kind != Asked::Rollback) return check_task(name, service.target.task);
  if (version == 0) {
    const bool updating = service.stable && service.stable->number != service.target.number;
    const auto& earlier = updating ? service.stable : service.previous;
    return earlier ? check_task(name, earlier->task) : Result<void>();
  }
  const services::Version* const wanted = service.version(version);
  return wanted == nullptr ? Result<void>() : check_task(name, wanted->task);
}

Result<void> NamespaceAccess::check(const services::Change& change,
                                    const services::State& state) const {
  std::vector<services::Change::Subject> subjects = change.subjects;
  for (const services::ServiceSpec& spec : change.stack.services) {
    TRY(check_task(spec.name, spec.task, spec.terms.published));
    const services::Service* const known = state.find(spec.name);
    if (known != nullptr && !known->volumes.empty() &&
        known->target.task.data.megabytes < spec.task.data.megabytes)
      TRY(require(Action::ResizeVolumes, spec.task.role, spec.name,
                  "resize volumes of the role '" + spec.task.role + "'"));
    subjects.push_back({.name = spec.name});
  }
  if (subjects.empty()) {
    for (const services::Service& one : state.services) subjects.push_back({.name = one.name});
  }
  // The state has no record of unknown instances, so the rights needed to run them cannot be
  // checked. Without accounts, only the owner may therefore stop them.
  const auto is_instance = [](const auto& one) { return one.name.find('.') != std::string::npos; };
  if (change.kind == services::Change::Kind::Down && !parties_.owner.empty() &&
      parties_.caller != parties_.owner && !has_account() &&
      (subjects.empty() || std::any_of(subjects.begin(), subjects.end(), is_instance))) {
    return refuse("only the namespace's owner '" + parties_.owner + "' may stop unknown instances");
  }
  for (const services::Change::Subject& subject : subjects) {
    const services::Service* const service = state.find(subject.name);
    if (service != nullptr) TRY(check_subject(change.kind, subject.version, *service));
    if (service != nullptr && subject.archive.megabytes > 0)
      TRY(require(Action::ResizeVolumes, service->target.task.role, subject.name,
                  "resize volumes of the role '" + service->target.task.role + "'"));
  }
  const bool starts =
      change.kind == services::Change::Kind::Up || change.kind == services::Change::Kind::Restart;
  if (!starts || parties_.caller == parties_.owner) return {};
  for (const services::Service* const job : jobs_started_by(change, state)) {
    TRY(check_task(job->name, job->target.task));
  }
  return {};
}

}  // namespace meseta
