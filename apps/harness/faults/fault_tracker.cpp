#include "harness/faults/fault_tracker.hpp"

#include <algorithm>

#include "harness/world/live_world.hpp"
#include "model/scenario/external_kinds.hpp"

namespace meseta::harness {

void FaultTracker::add(const ExternalFault& fault) {
  entries_[added_] = {.number = added_, .fault = fault, .agent = {}};
  ++added_;
}

bool FaultTracker::make_room() {
  if (entries_.size() < ExternalFaults::kFaultsMax) return true;
  const auto ended = std::find_if(entries_.begin(), entries_.end(),
                                  [](const auto& one) { return one.second.stage >= Stage::Ended; });
  if (ended == entries_.end()) return false;
  entries_.erase(ended);
  return true;
}

FaultTracker::Entry* FaultTracker::find(std::uint64_t number, Stage stage) {
  const auto found = entries_.find(number);
  return found == entries_.end() || found->second.stage != stage ? nullptr : &found->second;
}

bool FaultTracker::awaits_next(FaultTrigger::On on) const {
  return std::ranges::any_of(entries_, [on](const auto& numbered) {
    const Entry& entry = numbered.second;
    return entry.stage == Stage::Waiting && entry.fault.trigger.on == on &&
           entry.counted + 1 >= entry.fault.trigger.number;
  });
}

void FaultTracker::count(FaultTrigger::On on, const std::string& agent) {
  for (auto& [number, entry] : entries_) {
    const FaultTrigger& trigger = entry.fault.trigger;
    if (entry.stage != Stage::Waiting || trigger.on != on) continue;
    if (++entry.counted < trigger.number || !open_) continue;
    entry.agent = agent;
    entry.stage = trigger.delay > Duration{} ? Stage::Due : Stage::Armed;
    if (entry.stage == Stage::Armed) continue;
    world_.after(trigger.delay, [this, due = number] {
      if (Entry* const same = find(due, Stage::Due)) same->stage = Stage::Armed;
      hooks_.armed();
    });
  }
}

void FaultTracker::mark_injected(Entry& entry, bool lasting) {
  entry.stage = lasting || entry.fault.heal ? Stage::Active : Stage::Ended;
  if (!entry.fault.heal) return;
  world_.after(*entry.fault.heal, [this, number = entry.number] { heal(number); });
}

bool FaultTracker::hits(ExternalFault::Kind kind, FaultTrigger::On on) {
  if (!external_kind(kind).allows_trigger(on)) return false;
  for (auto& [number, entry] : entries_) {
    const FaultTrigger::On wanted = entry.fault.trigger.on;
    if (entry.fault.kind != kind || (wanted != on && wanted != FaultTrigger::On::Time)) continue;
    if (entry.stage != Stage::Armed && entry.stage != Stage::Active) continue;
    if (entry.stage == Stage::Armed) mark_injected(entry, false);
    return true;
  }
  return false;
}

void FaultTracker::heal(std::uint64_t number) {
  Entry* const entry = find(number, Stage::Active);
  if (entry == nullptr) return;
  entry->stage = Stage::Ended;
  hooks_.healed(*entry);
}

void FaultTracker::heal_all() {
  for (auto& [number, entry] : entries_) {
    if (entry.stage < Stage::Active) entry.stage = Stage::Dropped;
  }
  for (const auto& [number, entry] : entries_) {
    // FaultPlan::heal_all() does not heal these two kinds early, so they stay active here until
    // their duration ends.
    const FaultSpec::Kind kind = entry.fault.cluster.kind;
    const bool is_kept = entry.fault.kind == ExternalFault::Kind::OfCluster &&
                         (kind == FaultSpec::Kind::Clog || kind == FaultSpec::Kind::HungDisk);
    if (!is_kept) heal(number);
  }
}

bool FaultTracker::is_active(ExternalFault::Kind kind) const {
  return std::any_of(entries_.begin(), entries_.end(), [kind](const auto& one) {
    return one.second.stage == Stage::Active && one.second.fault.kind == kind;
  });
}

}  // namespace meseta::harness
