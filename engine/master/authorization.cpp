#include "engine/master/authorization.hpp"

#include <optional>
#include <string>

#include "engine/base/try.hpp"
#include "engine/master/operation_authorization.hpp"

namespace meseta::master {

namespace {

// Checks that the principal may perform `action` on all objects. `what` describes the action in the
// error message.
Result<void> authorize(const State& m, const Text& principal, Action action, const char* what) {
  if (m.authorizer.permits(subject_of(principal), action, {})) return {};
  return refuse("Not authorized to " + std::string(what));
}

// Checks that the principal may perform `action` on the `role` of each entry in `list`.
template <class List>
Result<void> authorize_each(const State& m, const Text& principal, Action action, const char* what,
                            const List& list) {
  const Approver approver = m.authorizer.approver(subject_of(principal), action);
  for (const auto& item : list) {
    if (approver.permits({.value = item.role, .container = {}})) continue;
    return refuse("Not authorized to " + std::string(what) + " of role '" + item.role.str() + "'");
  }
  return {};
}

// Returns true if `principal` may tear down the framework. The ACL's object is the framework's own
// principal, and has no value if the framework is unknown or has no principal.
bool may_tear_down(const State& m, FrameworkId id, const Text& principal) {
  const Slot slot = m.frameworks.find(id);
  Object object;
  if (slot != kNoSlot) {
    const FrameworkRecord& framework = m.frameworks[slot];
    const Ref<FrameworkInfo>& info = framework.info ? framework.info : framework.next;
    if (!info->principal.empty()) object.value = info->principal;
  }
  return m.authorizer.permits(subject_of(principal), Action::TeardownFrameworks, object);
}

}  // namespace

Subject subject_of(const Text& principal) {
  if (principal.empty()) return {};
  return {.principal = principal, .claims = {}};
}

Result<void> authorize_roles(const State& m, const FrameworkInfo& info) {
  const Approver approver =
      m.authorizer.approver(subject_of(info.principal), Action::RegisterFrameworks);
  for (const Text& role : info.roles) {
    if (!approver.permits({.value = role, .container = {}})) {
      return refuse("Not authorized to use role '" + role.str() + "'");
    }
  }
  return {};
}

const Text& user_of(const FrameworkInfo& framework, const ExecutorInfo& executor) {
  return executor.user.empty() ? framework.user : executor.user;
}

const Text& user_of(const FrameworkInfo& framework, const TaskInfo& task) {
  if (!task.user.empty()) return task.user;
  return task.executor ? user_of(framework, *task.executor) : framework.user;
}

Result<void> authorize_launch(State& m, Slot framework, const TaskInfo& task,
                              const Ref<ExecutorInfo>& executor) {
  FrameworkRecord& record = m.frameworks[framework];
  if (record.launches_version != m.authorizer.version()) {
    record.launches = m.authorizer.approver(subject_of(record.info->principal), Action::RunTasks);
    record.launches_version = m.authorizer.version();
  }
  const auto as = [&](const Text& user) -> Result<void> {
    if (record.launches.permits({.value = user, .container = {}})) return {};
    return refuse("Not authorized to launch as user '" + user.str() + "'");
  };
  if (!executor) return as(user_of(*record.info, task));
  const auto allowed = as(user_of(*record.info, *executor));
  return !allowed || task.user.empty() ? allowed : as(task.user);
}

bool may_register(const State& m, const RegisterAgent& message) {
  return m.authorizer.permits(subject_of(message.principal), Action::RegisterAgents, {});
}

Result<void> authorize(const State& m, const UpdateWeights& call) {
  return authorize_each(m, call.principal, Action::UpdateWeights, "update the weight",
                        call.weights);
}

Result<void> authorize(const State& m, const UpdateQuotas& call) {
  return authorize_each(m, call.principal, Action::UpdateQuotas, "update the quota", call.configs);
}

Result<void> authorize(const State& m, const UpdateRateLimits& call) {
  return authorize(m, call.principal, Action::UpdateQuotas, "update rate limits");
}

Result<void> authorize(const State& m, const UpdateWhitelist& call) {
  constexpr const char* kWhat = "update the whitelist";
  TRY(authorize(m, call.principal, Action::DeactivateAgents, kWhat));
  return authorize(m, call.principal, Action::ReactivateAgents, kWhat);
}

Result<void> authorize(const State& m, const UpdateMaintenance& call) {
  return authorize(m, call.principal, Action::UpdateMaintenanceSchedules,
                   "update the maintenance schedule");
}

Result<void> authorize(const State& m, const StartMaintenance& call) {
  return authorize(m, call.principal, Action::StartMaintenances, "start maintenance");
}

Result<void> authorize(const State& m, const StopMaintenance& call) {
  return authorize(m, call.principal, Action::StopMaintenances, "stop maintenance");
}

Result<void> authorize(const State& m, const TeardownFramework& call) {
  if (may_tear_down(m, call.framework, call.principal)) return {};
  return refuse("Not authorized to tear down framework " + to_string(call.framework));
}

Result<void> authorize(const State& m, const KillFrameworkTask& call) {
  if (may_tear_down(m, call.framework, call.principal)) return {};
  return refuse("Not authorized to kill tasks of framework " + to_string(call.framework));
}

Result<void> authorize(const State& m, const OperateOnAgent& call) {
  return authorize_operation(m.authorizer, subject_of(call.principal), call.operation);
}

Result<void> authorize(const State& m, const DeactivateAgent& call) {
  return authorize(m, call.principal, Action::DeactivateAgents, "deactivate agents");
}

Result<void> authorize(const State& m, const ReactivateAgent& call) {
  return authorize(m, call.principal, Action::ReactivateAgents, "reactivate agents");
}

Result<void> authorize(const State& m, const DrainAgent& call) {
  auto allowed = authorize(m, call.principal, Action::DrainAgents, "drain agents");
  if (!allowed || !call.terms.mark_gone) return allowed;
  return authorize(m, MarkAgentGone{.principal = call.principal});
}

Result<void> authorize(const State& m, const MarkAgentGone& call) {
  return authorize(m, call.principal, Action::MarkAgentsGone, "mark agents gone");
}

}  // namespace meseta::master
