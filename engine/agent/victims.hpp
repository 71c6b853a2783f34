// Victims is the tasks that a master has preempted on this agent.
//
// A victim is killed at once, and its cause is stored meanwhile, so a slow disk keeps no room. It
// ends as TASK_GONE, unless the launcher says that it has finished or failed by itself. No end that
// a custom executor reports counts as such: a program can exit with any status on SIGTERM.
//
//     kill --grace period, kVictimPatience--> its executor is shut down --shutdown grace--> killed
//
// The shutdown waits while the executor has tasks that are no victims: their priority may be
// higher.
#pragma once

#include <map>
#include <vector>

#include "engine/agent/past_victims.hpp"
#include "engine/agent/state.hpp"

namespace meseta::agent {

// For a custom executor to report the end of a task that it has killed after the grace period.
inline constexpr Duration kVictimPatience = seconds(5);

struct Victims {
  struct Victim {
    Ref<PreemptionCause> cause;
    bool overdue = false;  // Its custom executor is being shut down.
  };

  std::map<Slot, Victim> hosted;  // Until the task is forgotten.
  PastVictims past;
  Time registered;  // When the agent has last found a master.
};

// The other tasks of its group become victims, too. Their own kills follow.
void preempt_task(State& a, Slot slot, const Ref<PreemptionCause>& cause, const Turn& turn);
// Of a task that an earlier process has stored. kill_victims() must follow.
void recover_victim(State& a, Slot slot, const Ref<PreemptionCause>& cause, const Turn& turn);
void on_victim_alarm(State& a, Slot slot, const Turn& turn);

// These need State::victims. The task need not be a victim.
void kill_victims(State& a, const Turn& turn);  // Those whose kill was lost.
void release_victim(State& a, Slot slot, const Turn& turn);
void explain_victim(const State& a, Slot slot, TaskStatus& end);
[[nodiscard]] std::vector<PreemptedTask> victims_to_report(const State& a);

}  // namespace meseta::agent
