// Victims holds the tasks that a master has preempted on this agent.
//
// A victim is killed immediately, and the cause of the preemption is stored in parallel, so that a
// slow disk does not delay freeing the resources. A victim ends as TASK_GONE, unless the launcher
// reports that it finished or failed on its own. That exception does not apply to tasks of custom
// executors, because a program can exit with any status on SIGTERM.
//
//   kill --grace period, kVictimExtraGrace--> its executor is shut down --shutdown grace--> killed
//
// The executor is not shut down while it also has tasks that are not victims, because these tasks
// may have a higher priority.
#pragma once

#include <map>
#include <vector>

#include "engine/agent/past_victims.hpp"
#include "engine/agent/state.hpp"

namespace meseta::agent {

// The extra time, after a victim's grace period, that a custom executor has to kill the task and
// report its end.
inline constexpr Duration kVictimExtraGrace = seconds(5);

struct Victims {
  struct Victim {
    Ref<PreemptionCause> cause;
    // True if the task did not end in time, and its custom executor is being shut down.
    bool overdue = false;
  };

  // The victims by slot. A victim stays here until it is removed from the agent's task table.
  std::map<Slot, Victim> hosted;
  PastVictims past;
  Time registered;  // The time at which the agent last registered with a master.
};

// Marks the task as a victim of preemption and kills it. The other tasks of its group are marked
// too, but the master sends a separate kill for each of them.
void preempt_task(State& a, Slot slot, const Ref<PreemptionCause>& cause, const Turn& turn);
// Restores the preemption of a task that an earlier agent process checkpointed. The caller must
// call kill_victims() afterwards.
void recover_victim(State& a, Slot slot, const Ref<PreemptionCause>& cause, const Turn& turn);
void on_victim_alarm(State& a, Slot slot, const Turn& turn);

// The remaining functions require that State::victims is not null. Those that take a slot do
// nothing if the task is not a victim.
// Kills all victims that are not being killed yet, in case the master's kill was lost.
void kill_victims(State& a, const Turn& turn);
void release_victim(State& a, Slot slot, const Turn& turn);
void add_preemption_cause(const State& a, Slot slot, TaskStatus& end);
[[nodiscard]] std::vector<PreemptedTask> victims_to_report(const State& a);

}  // namespace meseta::agent
