#include "backends/sim/checkers/presence_checker.hpp"

#include <algorithm>
#include <string>

#include "backends/sim/checkers/liveness.hpp"
#include "engine/event/calls.hpp"
#include "services/instance.hpp"

namespace meseta {

namespace {

constexpr Duration kForEver = kTimeMax - Time{};

std::string framework_of(const TaskId& task) { return "framework " + to_string(task.framework); }

}  // namespace

Duration patience_with(const Scenario& scenario) {
  const bool all_ask = std::none_of(
      scenario.frameworks.begin(), scenario.frameworks.end(),
      [](const FrameworkSpec& one) { return one.reconciliation_interval == Duration{}; });
  return all_ask ? liveness_bound(scenario) : kForEver;
}

template <class Id>
Time PresenceChecker::connected_since(const std::map<Id, Link>& links, const Id& id) const {
  const auto found = links.find(id);
  if (found == links.end()) return kTimeMax;
  const Link& link = found->second;
  const bool up = link.master == ledger_.leader() && open_.contains(link.session) &&
                  nodes_.alive(link.self) && nodes_.alive(link.master);
  return up ? link.since : kTimeMax;
}

void PresenceChecker::launched(const Run& run, Time now) {
  running_[{{run.framework, run.task.name}, run.place}] = now;
}

void PresenceChecker::gone(const Run& run, Time now) {
  const TaskId task{run.framework, run.task.name};
  running_.erase({task, run.place});
  const auto belief = beliefs_.find(task);
  if (belief != beliefs_.end()) belief->second.absent_since = now;
}

bool PresenceChecker::runs(const TaskId& task) const {
  const auto found = running_.lower_bound({task, Place{0}});
  return found != running_.end() && found->first.first == task;
}

void PresenceChecker::set_belief(const TaskId& task, bool wanted, Time now) {
  Belief& belief = beliefs_[task];
  if (belief.wanted == wanted && belief.since != Time{}) return;
  belief.wanted = wanted;
  belief.since = now;
}

void PresenceChecker::on_update(const StatusUpdate& status, Time now) {
  const TaskId task{status.framework, status.task};
  if (status.state == TaskState::Error && std::exchange(beliefs_[task].name_reused, false)) return;
  const bool over = is_terminal(status.state) || status.state == TaskState::Unreachable ||
                    status.state == TaskState::Unknown;
  set_belief(task, !over, now);
}

EventFilter PresenceChecker::watched() const {
  return EventFilter::heard<SessionClosed, Boot, AgentRegistered, Subscribed, UpdateForward>() |
         EventFilter::sent<Kill, Accept>() | EventFilter::wanted(Want::Verb::Close);
}

void PresenceChecker::handled(const Handled& what, std::span<const Want> wants, Time now) {
  const Body& body = what.event.body;
  const NodeId self = what.target;
  const SessionId session = what.event.session;
  if (body.is<SessionClosed>()) open_.erase(body.as<SessionClosed>().session);
  if (body.is<Boot>() && body.as<Boot>().role == Boot::Role::Agent) {
    places_[self] = {options_.first.value + body.as<Boot>().index};
  }
  const Link link{self, what.event.from, session, now};
  if (body.is<AgentRegistered>() && open_.insert(session).second) agents_[places_[self]] = link;
  if (body.is<Subscribed>() && open_.insert(session).second) {
    names_[self] = body.as<Subscribed>().framework;
    frameworks_[names_[self]] = link;
  }
  // Ignore an update from an earlier session, which the master may have closed since it sent the
  // update.
  if (body.is<UpdateForward>() && frameworks_[names_[self]].session == session) {
    on_update(body.as<UpdateForward>().status, now);
  }
  for (const Want& want : wants) {
    if (want.verb == Want::Verb::Close) open_.erase(want.session);
    if (want.verb != Want::Verb::Send) continue;
    const Body& sent = want.body;
    if (sent.is<Kill>()) set_belief({names_[self], sent.as<Kill>().task}, false, now);
    if (!sent.is<Accept>()) continue;
    for_each_task(sent.as<Accept>().operations, [&](const Ref<TaskInfo>& task) {
      if (!task) return;
      const TaskId name{names_[self], task->name};
      beliefs_[name].name_reused = beliefs_[name].wanted;
      set_belief(name, true, now);
    });
  }
}

// After a restore, a namespace may have forgotten an instance, and then never learns that the
// instance has ended. So the beliefs about instances that do not run are dropped.
void PresenceChecker::restored(std::size_t, Time) {
  if (!options_.has_namespace) return;
  std::erase_if(beliefs_, [&](const auto& belief) {
    return !services::service_of(belief.first.name).empty() && !runs(belief.first);
  });
}

void PresenceChecker::look(const Sight& sight) {
  const Time now = sight.now;
  // A restored registry may lack the removal of a framework.
  std::erase_if(removed_, [&](const auto& one) { return !ledger_.removed().contains(one.first); });
  for (const FrameworkId framework : ledger_.removed()) removed_.try_emplace(framework, now);
  const auto listens = [&](FrameworkId framework) {
    const auto removed = removed_.find(framework);
    return removed != removed_.end() ? removed->second : connected_since(frameworks_, framework);
  };
  const auto overdue = [&](Time a, Time b, Time c) {
    const Time since = std::max({a, b, c, sight.calm_since});
    return since < now && now - since > options_.patience;
  };
  for (const auto& [run, since] : running_) {
    const auto& [task, place] = run;
    const auto belief = beliefs_.find(task);
    const bool wanted = belief != beliefs_.end() && belief->second.wanted;
    if (wanted && !removed_.contains(task.framework)) continue;
    const Time unwanted = wanted || belief == beliefs_.end() ? since : belief->second.since;
    if (!overdue(unwanted, connected_since(agents_, place), listens(task.framework))) continue;
    if (!reported_.insert(task).second) continue;
    const char* const why = removed_.contains(task.framework) ? " was removed"
                            : belief == beliefs_.end()        ? " did not launch it"
                                                       : " has killed it or believes it ended";
    violated(now, {},
             "presence: task " + task.name.str() + " of " + framework_of(task) +
                 " runs, but the framework" + why);
  }
  for (const auto& [task, belief] : beliefs_) {
    if (!belief.wanted || removed_.contains(task.framework) || runs(task)) continue;
    if (!overdue(belief.since, belief.absent_since, connected_since(frameworks_, task.framework)))
      continue;
    if (!reported_.insert(task).second) continue;
    violated(now, {},
             "presence: " + framework_of(task) + " believes task " + task.name.str() +
                 " is running, but no agent runs it");
  }
  std::erase_if(beliefs_,
                [&](const auto& belief) { return !belief.second.wanted && !runs(belief.first); });
}

}  // namespace meseta
