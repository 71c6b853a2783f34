#include "backends/linux/daemon/log/preemption_log.hpp"

#include <algorithm>
#include <string>

namespace meseta {

void PreemptionLog::handled(const Handled& what, std::span<const Want> wants) {
  if (!master_.leading()) return;
  if (std::exchange(epoch_, master_.epoch()) != master_.epoch()) log_election();
  if (what.event.kind() == kind_of<RequestOffers>) log_demand(what);
  for (const Want& want : wants) {
    if (want.verb == Want::Verb::Send) log_sent(want.body, what.now);
  }
  if (!master_.options().preemption.enabled) return;
  const std::uint64_t dropped = master_.allocator()->stats().holds_dropped;
  if (dropped > holds_dropped_) {
    log_.write(LogLevel::Info, "holds_dropped",
               {{"holds", std::to_string(dropped - holds_dropped_)}});
  }
  holds_dropped_ = dropped;
}

void PreemptionLog::log_election() {
  if (master_.options().preemption.enabled) return;
  master_.allocator()->quotas().for_each([&](const Text& role, const Quota& quota) {
    if (!quota.lend) return;
    log_.write(LogLevel::Warning, "lending_off",
               {{"role", role.str()},
                {"why",
                 "this master runs without --preemption, so no resources are lent and no loans are "
                 "reclaimed"}});
  });
}

void PreemptionLog::log_demand(const Handled& what) {
  const RoleDemand& demand = what.event.as<RequestOffers>().demand;
  std::optional<Priority> asked;
  for (const CountedShape& one : demand.shapes) {
    if (one.shape) asked = std::max(asked, one.shape->priority);
  }
  if (!asked || *asked <= master_.allocator()->quotas().priorities(demand.role).highest) return;
  for (const Slot slot : master_.frameworks().ordered()) {
    const FrameworkRecord& sender = master_.frameworks()[slot];
    if (sender.session == what.event.session)
      return log_capped(sender.id, demand.role, asked, what.now);
  }
}

void PreemptionLog::log_sent(const Body& message, Time now) {
  if (message.is<KillTask>()) {
    const auto& kill = message.as<KillTask>();
    // Log only a new preemption. The master resends an older kill when an agent reregisters.
    if (kill.preemption && kill.preemption->at == now) log_victim(kill);
  } else if (message.is<RunTask>()) {
    const auto& run = message.as<RunTask>();
    log_capped(run.framework, run.task->role, run.task->priority, now);
  } else if (message.is<RunTaskGroup>()) {
    const auto& run = message.as<RunTaskGroup>();
    for (const Ref<TaskInfo>& task : run.tasks)
      log_capped(run.framework, task->role, task->priority, now);
  } else if (message.is<Subscribed>()) {
    const FrameworkId id = message.as<Subscribed>().framework;
    const FrameworkInfo& info = *master_.frameworks()[master_.frameworks().find(id)].info;
    for (const Text& role : info.roles) log_capped(id, role, info.priority, now);
  }
}

void PreemptionLog::log_victim(const KillTask& kill) {
  const Slot owner = master_.frameworks().find(kill.framework);
  const Slot slot = owner == kNoSlot ? kNoSlot : master_.task_table().find(owner, kill.task);
  if (slot == kNoSlot) return;
  const TaskRecord& task = master_.task_table()[slot];
  const FrameworkRecord& framework = master_.frameworks()[owner];
  const PreemptionCause& cause = *kill.preemption;
  log_.write(
      LogLevel::Info, "task_preempted",
      {{"framework", known_as(framework.id, framework.info)},
       {"task", kill.task.str()},
       {"agent", to_string(task.info->agent)},
       {"role", framework.roles[task.role].str()},
       {"priority", std::to_string(cause.victim_priority)},
       {"cause", cause.loan ? "loan" : "priority"},
       {"for_framework", known_as(cause.framework, master_.registry().framework(cause.framework))},
       {"for_role", cause.role.str()},
       {"for_shape", cause.shape.str()},
       {"for_priority", std::to_string(cause.priority)},
       {"run_ms", std::to_string(cause.run_time / milliseconds(1))},
       {"grace_ms", std::to_string(cause.grace / milliseconds(1))}});
}

void PreemptionLog::log_capped(FrameworkId id, const Text& role, std::optional<Priority> asked,
                               Time now) {
  if (!asked) return;
  const Slot slot = master_.frameworks().find(id);
  if (slot == kNoSlot || !master_.frameworks()[slot].info) return;
  const FrameworkRecord& framework = master_.frameworks()[slot];
  const Text own = role.empty() ? framework.default_role() : role;
  if (std::ranges::count(framework.info->roles, own) == 0) return;
  const Priority highest = master_.allocator()->quotas().priorities(own).highest;
  if (*asked <= highest) return;
  if (now >= capped_until_) {
    capped_.clear();
    capped_until_ = now + kCappedPeriod;
  }
  if (capped_.size() >= kCappedMax || !capped_.emplace(id, own).second) return;
  log_.write(LogLevel::Warning, "priority_capped",
             {{"framework", known_as(id, framework.info)},
              {"role", own.str()},
              {"asked", std::to_string(*asked)},
              {"priority", std::to_string(highest)}});
}

}  // namespace meseta
