#include "planning/run/record_watch.hpp"

#include <algorithm>
#include <utility>

namespace meseta::planning {

RecordWatch::RecordWatch(RunRecorder& recorder, const World& world, const Census& census,
                         const CardBook* cards, const VictimWatch* victims)
    : recorder_(recorder),
      world_(world),
      census_(census),
      cards_(cards),
      victims_(victims),
      masters_(world.cast().count(Boot::Role::Master)),
      agents_up_(world.agents_up()),
      counted_(world.start()) {
  recorder_.begin({.census = &census, .cast = &world.cast(), .start = world.start()});
  recorder_.set(Recording::AgentsUp, world.start(), agents_up_);
  for (const FaultSpec& fault : world.scenario().faults) {
    fault_times_.push_back(world.start() + fault.at);
    if (fault.heal) fault_times_.push_back(world.start() + fault.at + *fault.heal);
  }
  std::sort(fault_times_.begin(), fault_times_.end());
}

void RecordWatch::see(const Handled& what, std::span<const Want> wants) {
  const Time now = world_.now();
  recorder_.handled(what, wants, now);
  count_agents(now);
  if (cards_ != nullptr) {
    recorder_.set(Recording::Cards, now, static_cast<double>(cards_->held_milli()));
    recorder_.set(Recording::Fragmented, now, static_cast<double>(cards_->fragmented_milli()));
  }
  // The simulation continues briefly after the last task has ended. Exclude that time, so that it
  // does not stretch the time axis of the charts.
  const bool over = !world_.scenario().duration && census_.over() && now > world_.start();
  ended_at_ = over ? std::min(ended_at_, now) : kTimeMax;
  recorder_.end_at(ended_at_);
}

// Records a change in the number of agents that are up. A fault can take an agent down without
// causing an event. So if a fault began or healed since the previous event, the change is recorded
// at the time of that fault.
void RecordWatch::count_agents(Time now) {
  const Time before = std::exchange(counted_, now);
  if (world_.agents_up() == agents_up_) return;
  agents_up_ = world_.agents_up();
  const auto next = std::upper_bound(fault_times_.begin(), fault_times_.end(), now);
  const bool by_fault = next != fault_times_.begin() && *(next - 1) >= before;
  recorder_.set(Recording::AgentsUp, by_fault ? *(next - 1) : now, agents_up_);
}

void RecordWatch::launched(const Run& run, Time now) {
  recorder_.place(agent_of(run), run.framework, run.task, now);
  if (run.starts) recorder_.start(agent_of(run), run.framework, run.task.name, run.started);
}

void RecordWatch::ended(const Run& run, TaskState state, Time /*now*/) {
  Ref<PreemptionCause> cause;
  if (victims_ != nullptr) cause = victims_->cause_of({run.framework, run.task.name}, state);
  recorder_.conclude(agent_of(run), run.framework, run.task.name, state, cause);
}

void RecordWatch::gone(const Run& run, Time now) {
  recorder_.release(agent_of(run), run.framework, run.task.name, now);
}

}  // namespace meseta::planning
