#include "backends/sim/checkers/claim_checker.hpp"

#include <algorithm>
#include <string>

#include "backends/sim/world.hpp"
#include "engine/event/calls.hpp"
#include "model/workload/load_follower.hpp"

namespace meseta {

EventFilter ClaimChecker::watched() const {
  return EventFilter::heard<Boot, Subscribed, UpdateForward>() |
         EventFilter::sent<Accept, Reconcile>();
}

bool ClaimChecker::has_own_tasks(std::uint32_t framework) const {
  const FrameworkSpec& spec = world_.cast().spec(framework);
  return !spec.policy.empty() && !spec.runs_services() &&
         dynamic_cast<const LoadFollower*>(world_.policy(framework)) == nullptr;
}

// Returns true if the policy claims the task on this agent, or without naming an agent. The agent
// matters because a policy can reuse a task name on another agent.
bool ClaimChecker::is_claimed(std::uint32_t framework, const Text& task, AgentId agent) const {
  return std::ranges::any_of(world_.policy(framework)->claims(), [&](const Reconcile::Claim& one) {
    return one.task == task && (one.agent == agent || !one.agent.valid());
  });
}

void ClaimChecker::handled(const Handled& what, std::span<const Want> wants, Time now) {
  const Body& body = what.event.body;
  if (body.is<Boot>() && body.as<Boot>().role == Boot::Role::Scheduler &&
      has_own_tasks(body.as<Boot>().index)) {
    processes_[what.target] = {.framework = body.as<Boot>().index};
  }
  const auto found = processes_.find(what.target);
  if (found == processes_.end()) return;
  Process& process = found->second;
  if (body.is<Subscribed>()) process.session = what.event.session;
  // The driver does not pass on the updates of an earlier session.
  if (body.is<UpdateForward>() && what.event.session == process.session &&
      world_.scheduler(process.framework)->subscribed()) {
    note_update(process.framework, body.as<UpdateForward>().status, now);
  }
  for (const Want& want : wants) {
    if (want.verb != Want::Verb::Send) continue;
    if (want.body.is<Reconcile>()) check_ends(process.framework, what.target, now);
    if (!want.body.is<Accept>()) continue;
    for_each_task(want.body.as<Accept>().operations, [&](const Ref<TaskInfo>& task) {
      if (task) ends_.erase({process.framework, task->name});
    });
  }
}

void ClaimChecker::note_update(std::uint32_t framework, const StatusUpdate& status, Time now) {
  const bool ended = status.state == TaskState::Finished || status.state == TaskState::Failed ||
                     status.state == TaskState::Killed;
  if (ended && is_claimed(framework, status.task, status.agent)) {
    ends_.try_emplace({framework, status.task}, End{status.agent, status.state, now});
  } else {
    ends_.erase({framework, status.task});
  }
}

void ClaimChecker::check_ends(std::uint32_t framework, NodeId node, Time now) {
  for (auto one = ends_.lower_bound({framework, Text()});
       one != ends_.end() && one->first.first == framework;) {
    const Text& task = one->first.second;
    const End& end = one->second;
    if (now - end.reported_at <= kGrace) {
      ++one;
      continue;
    }
    if (is_claimed(framework, task, end.agent)) {
      violated(now, node,
               "claims: the policy still claims task " + task.str() + ", although it was told " +
                   std::string(to_string(end.state)) + " " +
                   std::to_string((now - end.reported_at) / seconds(1)) + " s ago");
    }
    one = ends_.erase(one);
  }
}

}  // namespace meseta
