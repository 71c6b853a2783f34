#include "backends/sim/checkers/authorization_checker.hpp"

#include <string>

#include "backends/sim/checkers/naive_acls.hpp"
#include "engine/authorizer/policy_question.hpp"

namespace meseta {

namespace {

std::optional<Text> named(const Text& name) {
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

void AuthorizationChecker::ask(const Text& principal, Action action,
                               const std::optional<Text>& object, const char* what,
                               Time now) const {
  const bool by_acls = naively_permits(acls_, named(principal), action, object);
  if (by_acls && PolicyQuestion{policy_, named(principal), action}.permits(object)) return;
  violated(now, books_.leader(),
           "authorization: the master let '" + principal.str() + "' " + what +
               (object ? " '" + object->str() + "'" : "") +
               (by_acls ? ", but the authorizer denies that" : ", but the ACLs deny that"));
}

void AuthorizationChecker::runs(FrameworkId framework, const TaskInfo& task, Time now) const {
  const Ref<FrameworkInfo> info = books_.info(framework);
  if (!info) return;
  ask(info->principal, Action::RunTasks, user_of(*info, task), "run a task as", now);
}

void AuthorizationChecker::subscribes(FrameworkId framework, Time now) const {
  const Ref<FrameworkInfo> info = books_.info(framework);
  if (!info) return;
  for (const Text& role : info->roles) {
    ask(info->principal, Action::RegisterFrameworks, role, "subscribe in role", now);
  }
}

// Checks an operation that reserves or unreserves resources, or creates or destroys a volume. Each
// operation converts one resource into another, so the first entries of `from` and `to` show its
// kind.
void AuthorizationChecker::converts(const ApplyOperation& message, const Event& event,
                                    Time now) const {
  Text principal;
  if (const Ref<FrameworkInfo> info = books_.info(message.framework)) principal = info->principal;
  if (event.body.is<OperateOnAgent>()) principal = event.as<OperateOnAgent>().principal;
  const std::vector<Resource> from = message.from.list();
  const std::vector<Resource> to = message.to.list();
  if (from.empty() || to.empty()) return;
  const Resource& before = from.front();
  const Resource& after = to.front();
  const Text role(after.role());
  if (depth(before) < depth(after)) {
    ask(principal, Action::ReserveResources, role, "reserve resources for role", now);
  } else if (depth(after) < depth(before)) {
    const Text& reserver = before.reservations->back().principal;
    ask(principal, Action::UnreserveResources, named(reserver), "unreserve resources of", now);
  } else if (after.persistent_volume() && !before.persistent_volume()) {
    ask(principal, Action::CreateVolumes, role, "create a volume for role", now);
  } else if (before.persistent_volume() && !after.persistent_volume()) {
    const Text& creator = before.disk->persistence_principal;
    ask(principal, Action::DestroyVolumes, named(creator), "destroy a volume of", now);
  }
}

// Checks the authorization of an operator's call that made the master write to the registry.
void AuthorizationChecker::writes(const Event& event, Time now) const {
  const auto ask_any = [&](const Text& principal, Action action, const char* what) {
    ask(principal, action, std::nullopt, what, now);
  };
  const Body& call = event.body;
  if (call.is<UpdateWeights>()) {
    const auto& update = call.as<UpdateWeights>();
    for (const RoleWeight& weight : update.weights) {
      ask(update.principal, Action::UpdateWeights, weight.role, "set the weight of role", now);
    }
  } else if (call.is<UpdateQuotas>()) {
    const auto& update = call.as<UpdateQuotas>();
    for (const QuotaConfig& quota : update.configs) {
      ask(update.principal, Action::UpdateQuotas, quota.role, "set the quota of role", now);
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
    const Ref<FrameworkInfo> info = books_.info(teardown.framework);
    const std::optional<Text> whose = info ? named(info->principal) : std::nullopt;
    ask(teardown.principal, Action::TeardownFrameworks, whose, "tear down a framework of", now);
  }
}

EventFilter AuthorizationChecker::watched() const {
  return EventFilter::heard<RegisterAgent>() |
         EventFilter::sent<RunTask, RunTaskGroup, Subscribed, AgentRegistered, ApplyOperation>() |
         EventFilter::wanted(Want::Verb::Persist);
}

void AuthorizationChecker::handled(const Handled& what, std::span<const Want> wants, Time now) {
  if (what.target != books_.leader()) return;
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
      runs(sent.as<RunTask>().framework, *sent.as<RunTask>().task, now);
    } else if (sent.is<RunTaskGroup>()) {
      const auto& group = sent.as<RunTaskGroup>();
      for (const Ref<TaskInfo>& task : group.tasks) runs(group.framework, *task, now);
    } else if (sent.is<Subscribed>()) {
      subscribes(sent.as<Subscribed>().framework, now);
    } else if (sent.is<AgentRegistered>()) {
      ask(agents_[want.session], Action::RegisterAgents, std::nullopt, "register an agent", now);
    } else if (sent.is<ApplyOperation>()) {
      converts(sent.as<ApplyOperation>(), event, now);
    }
  }
  if (written) writes(event, now);
}

}  // namespace meseta
