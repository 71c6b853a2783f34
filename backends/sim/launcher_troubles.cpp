// This file has the functions of SimLauncher that apply faults: they delay launches, kills and
// reports, and make launches and tasks fail.
#include <algorithm>

#include "backends/sim/guest_launcher.hpp"
#include "backends/sim/sim_launcher.hpp"
#include "engine/base/probe.hpp"

namespace meseta {

namespace {

constexpr Site kFails{"launcher.fails"};
constexpr Site kStrike{"launcher.strike"};
constexpr Site kStray{"launcher.stray"};

}  // namespace

bool SimLauncher::fails(Place place, std::uint64_t launch, const TaskInfo& task) const {
  if (troubles_->at(place, Trouble::FailCard) && task.resources->cards().get(0) > 0) {
    PROBE("launcher: a card fails");
    return true;
  }
  if (troubles_->at(place, Trouble::FailImages) && has_image_ && has_image_(task)) {
    PROBE("launcher: an image fails");
    return true;
  }
  const auto odds = static_cast<std::uint32_t>(troubles_->size(place, Trouble::FailLaunches));
  if (odds == 0 || !choices_.happens(odds, kFails, place.value, launch)) return false;
  PROBE("launcher: a launch fails");
  return true;
}

Time SimLauncher::delayed_start(Place place, Time started) const {
  const Duration more{troubles_->size(place, Trouble::SlowLaunches)};
  if (more > Duration{}) PROBE("launcher: a launch is slow");
  const Time released = troubles_->until(place, Trouble::HungLaunches);
  if (released > started) PROBE("launcher: a launch hangs");
  return std::max(started + more, released);
}

Time SimLauncher::delayed_kill(Place place, Time dead) const {
  const Duration more{troubles_->size(place, Trouble::SlowKills)};
  if (more > Duration{}) PROBE("launcher: a kill is slow");
  const Time released = troubles_->until(place, Trouble::HungKills);
  if (released > dead) PROBE("launcher: a kill hangs");
  return std::max(dead + more, released);
}

Time SimLauncher::delayed_report(Place place, Time at) const {
  const Time seen = troubles_->until(place, Trouble::UnseenTasks);
  if (seen > at) PROBE("launcher: a report about a task is late");
  return std::max(at, seen);
}

bool SimLauncher::runs(Slot slot, Time now) const {
  const Task& task = tasks_[slot];
  return task.starts_ok && !task.ended && !task.killed && task.started <= now;
}

void SimLauncher::fail(Slot slot, Time now) {
  tasks_[slot].ends_failed = true;
  end(slot, now);
}

void SimLauncher::strike(NodeId agent, std::uint32_t per_million, std::uint64_t strike) {
  if (agent.value >= agents_.size()) return;
  if (guest_ != nullptr) guest_->crash_tasks(place_of(agent), per_million, strike);
  const Time now = clock_.now();
  std::vector<Slot> struck;
  std::uint64_t ordinal = 0;
  agents_[agent.value].tasks.for_each(is_live(), [&](Slot slot) {
    const bool hit = choices_.happens(per_million, kStrike, strike, ++ordinal);
    if (hit && runs(slot, now)) struck.push_back(slot);
  });
  for (const Slot slot : struck) fail(slot, now);
}

// Simulates the fault StrayKills: with the fault's probability, another running task on the same
// agent fails. This models a kill whose target has already ended, and whose process id was reused
// by another task.
void SimLauncher::fail_neighbour(Slot killed, Time now) {
  const Agent& agent = agents_[tasks_[killed].agent.value];
  const auto odds = static_cast<std::uint32_t>(troubles_->size(agent.place, Trouble::StrayKills));
  if (odds == 0 || !choices_.happens(odds, kStray, agent.place.value, agent.kills)) return;
  Slot neighbour = kNoSlot;
  agent.tasks.for_each(is_live(), [&](Slot slot) {
    if (slot != killed && runs(slot, now)) neighbour = slot;
  });
  if (neighbour == kNoSlot) return;
  PROBE("launcher: a kill hits another task");
  fail(neighbour, now);
}

}  // namespace meseta
