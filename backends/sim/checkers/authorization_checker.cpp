#include "backends/sim/checkers/authorization_checker.hpp"

#include <string>

#include "backends/sim/checkers/naive_acls.hpp"
#include "engine/authorizer/policy_question.hpp"

namespace meseta {

namespace {

std::optional<Text> unless_empty(const Text& name) {
  return name.empty() ? std::nullopt : std::optional<Text>(name);
}

std::size_t depth(const Resource& entry) {
  return entry.reservations ? entry.reservations->size() : 0;
}

const Text& user_of(const FrameworkInfo& framework, const TaskInfo& task) {
  if (!task.user.empty()) return task.user;
  if (task.executor && !task.executor->user.empty()) return task.executor->user;
  return framework.user;
}

}  // namespace

void AuthorizationChecker::check_permitted(const Text& principal, Action action,
                                           const std::optional<Text>& object, const char* what,
                                           Time now) const {
  const bool by_acls = naively_permits(acls_, unless_empty(principal), action, object);
  if (by_acls && PolicyQuestion{policy_, unless_empty(principal), action}.permits(object)) return;
  violated(now, ledger_.leader(),
           "authorization: the master let '" + principal.str() + "' " + what +
               (object ? " '" + object->str() + "'" : "") +
               (by_acls ? ", but the authorizer denies that" : ", but the ACLs deny that"));
}

void AuthorizationChecker::check_launch(FrameworkId framework, const TaskInfo& task,
                                        Time now) const {
  const Ref<FrameworkInfo> info = ledger_.info(framework);
  if (!info) return;
  check_permitted(info->principal, Action::RunTasks, user_of(*info, task), "run a task as", now);
}

void AuthorizationChecker::check_subscribe(FrameworkId framework, Time now) const {
  const Ref<FrameworkInfo> info = ledger_.info(framework);
  if (!info) return;
  for (const Text& role : info->roles) {
    check_permitted(info->principal, Action::RegisterFrameworks, role, "subscribe in role", now);
  }
}

// Checks an operation that reserves or unreserves resources, or creates or destroys a volume. Each
// operation converts one resource into another, so the first entries of `from` and `to` show its
// kind.
void AuthorizationChecker::check_operation(const ApplyOperation& message, const Event& event,
                                           Time now) const {
  Text principal;
  if (const Ref<FrameworkInfo> info = ledger_.info(message.framework)) principal = info->principal;
  if (event.body.is<OperateOnAgent>()) principal = event.as<OperateOnAgent>().principal;
  const std::vector<Resource> from = message.from.list();
  const std::vector<Resource> to = message.to.list();
  if (from.empty() || to.empty()) return;
  const Resource& before = from.front();
  const Resource& after = to.front();
  const Text role(after.role());
  if (depth(before) < depth(after)) {
    check_permitted(principal, Action::ReserveResources, role, "reserve resources for role", now);
  } else if (depth(after) < depth(before)) {
    const Text& reserver = before.reservations->back().principal;
    check_permitted(principal, Action::UnreserveResources, unless_empty(reserver),
                    "unreserve resources of", now);
  } else if (after.persistent_volume() && !before.persistent_volume()) {
    check_permitted(principal, Action::CreateVolumes, role, "create a volume for role", now);
  } else if (before.persistent_volume() && !after.persistent_volume()) {
    const Text& creator = before.disk->persistence_principal;
    check_permitted(principal, Action::DestroyVolumes, unless_empty(creator), "destroy a volume of",
                    now);
  }
}

// Checks the authorization of an operator's call that made the master write to the registry.
void AuthorizationChecker::check_write(const Event& event, Time now) const {
  const auto ask_any = [&](const Text& principal, Action action, const char* what) {
    check_permitted(principal, action, std::nullopt, what, now);
  };
  const Body& call = event.body;
  if (call.is<UpdateWeights>()) {
    const auto& update = call.as<UpdateWeights>();
    for (const RoleWeight& weight : update.weights) {
      check_permitted(update.principal, Action::UpdateWeights, weight.role,
                      "set the weight of role", now);
    }
  } else if (call.is<UpdateQuotas>()) {
    const auto& update = call.as<UpdateQuotas>();
    for (const QuotaConfig& quota : update.configs) {
      check_permitted(update.principal, Action::UpdateQuotas, quota.role, "set the quota of role",
                      now);
    }
  } else if (call.is<UpdateRateLimits>()) {
    ask_any(call.as<UpdateRateLimits>().principal, Action::UpdateQuotas, "set rate limits");
  } else if (call.is<UpdateMaintenance>()) {
    ask_any(call.as<UpdateMaintenance>().principal, Action::UpdateMaintenanceSchedules,
            "set the maintenance schedule");
  } else if (call.is<StartMaintenance>()) {
    ask_any(call.as<StartMaintenance>().principal, Action::StartMaintenances, "start maintenance");
  } else if (call.is<StopMaintenance>()) {
    ask_any(call.as<StopMaintenance>().principal, Action::StopMaintenances, "stop maintenance");
  } else if (call.is<DeactivateAgent>()) {
    ask_any(call.as<DeactivateAgent>().principal, Action::DeactivateAgents, "deactivate an agent");
  } else if (call.is<ReactivateAgent>()) {
    ask_any(call.as<ReactivateAgent>().principal, Action::ReactivateAgents, "reactivate an agent");
  } else if (call.is<DrainAgent>()) {
    ask_any(call.as<DrainAgent>().principal, Action::DrainAgents, "drain an agent");
  } else if (call.is<MarkAgentGone>()) {
    ask_any(call.as<MarkAgentGone>().principal, Action::MarkAgentsGone, "mark an agent gone");
  } else if (call.is<TeardownFramework>()) {
    const auto& teardown = call.as<TeardownFramework>();
    const Ref<FrameworkInfo> info = ledger_.info(teardown.framework);
    const std::optional<Text> whose = info ? unless_empty(info->principal) : std::nullopt;
    check_permitted(teardown.principal, Action::TeardownFrameworks, whose,
                    "tear down a framework of", now);
  }
}

EventFilter AuthorizationChecker::watched() const {
  return EventFilter::heard<RegisterAgent>() |
         EventFilter::sent<RunTask, RunTaskGroup, Subscribed, AgentRegistered, ApplyOperation>() |
         EventFilter::wanted(Want::Verb::Persist);
}

void AuthorizationChecker::handled(const Handled& what, std::span<const Want> wants, Time now) {
  if (what.target != ledger_.leader()) return;
  const Event& event = what.event;
  if (event.body.is<RegisterAgent>()) {
    agents_[event.session] = event.as<RegisterAgent>().principal;
  }
  bool written = false;
  for (const Want& want : wants) {
    written = written || want.verb == Want::Verb::Persist;
    if (want.verb != Want::Verb::Send) continue;
    const Body& sent = want.body;
    if (sent.is<RunTask>()) {
      check_launch(sent.as<RunTask>().framework, *sent.as<RunTask>().task, now);
    } else if (sent.is<RunTaskGroup>()) {
      const auto& group = sent.as<RunTaskGroup>();
      for (const Ref<TaskInfo>& task : group.tasks) check_launch(group.framework, *task, now);
    } else if (sent.is<Subscribed>()) {
      check_subscribe(sent.as<Subscribed>().framework, now);
    } else if (sent.is<AgentRegistered>()) {
      check_permitted(agents_[want.session], Action::RegisterAgents, std::nullopt,
                      "register an agent", now);
    } else if (sent.is<ApplyOperation>()) {
      check_operation(sent.as<ApplyOperation>(), event, now);
    }
  }
  if (written) check_write(event, now);
}

}  // namespace meseta
