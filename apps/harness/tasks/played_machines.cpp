// This part of PlayedLauncher handles the exits and restarts of agents, and the faults that kill
// simulated processes.
#include <csignal>

#include "backends/linux/containers/launcher/task_report.hpp"
#include "harness/tasks/played_launcher.hpp"

namespace meseta::harness {

namespace {

constexpr Site kPlayedStrike{"played.strike"};
constexpr Site kPlayedStray{"played.stray"};

// How long to wait for a restarted agent to recover its tasks. It can be short, because an agent
// recovers them in its first event.
constexpr Duration kRecoveryTakes = milliseconds(1);

}  // namespace

void PlayedLauncher::join(Place place) {
  Machine& its = machine(place);
  its.has_agent = true;
  ++its.mark;
  if (its.processes.empty()) return;
  host_.agenda().add(doer_, world_.now() + kRecoveryTakes, kMachineBit | place.value, its.mark);
}

void PlayedLauncher::leave(Place place) {
  Machine& its = machine(place);
  its.has_agent = false;
  ++its.mark;
  its.processes.for_each(lives(), [&](Slot slot) {
    Process& process = processes_[slot];
    if (executors_.has(process.owner)) return;
    process.owner = {};
    if (process.executor.valid()) executors_.lose_agent(process.executor);
    if (!process.outlives) release(slot);
  });
  if (its.processes.empty()) return;
  host_.agenda().add(doer_, world_.now() + host_.recovery_timeout(), kMachineBit | place.value,
                     its.mark);
}

void PlayedLauncher::vanish(Place place) {
  machine(place).processes.for_each(lives(), [&](Slot slot) { release(slot); });
}

// Ends the processes on this machine that have no owner. Either no agent has restarted within the
// recovery timeout, or the restarted agent has no record of them.
void PlayedLauncher::end_orphans(Place place) {
  const Machine& its = machine(place);
  its.processes.for_each(lives(), [&](Slot slot) {
    Process& process = processes_[slot];
    if (process.owner.valid()) return;
    if (its.has_agent) return release(slot);
    process.dies = world_.now();
    advance(slot);
  });
}

void PlayedLauncher::strike(Place place, std::uint32_t per_million, std::uint64_t strike) {
  std::uint64_t ordinal = 0;
  machine(place).processes.for_each(lives(), [&](Slot slot) {
    const bool hit = choices_.happens(per_million, kPlayedStrike, strike, ++ordinal);
    if (hit && processes_[slot].phase == Phase::Running && !processes_[slot].is_real) crash(slot);
  });
}

void PlayedLauncher::crash(Slot slot) {
  finish(processes_[slot], {.how = ContainerEnd::How::Signaled, .code = SIGKILL});
  advance(slot);
}

void PlayedLauncher::crash_neighbour(Slot killed) {
  const Place place = processes_[killed].key.place;
  if (!befalls(place, Trouble::StrayKills, kPlayedStray, kills_)) return;
  Slot neighbour = kNoSlot;
  machine(place).processes.for_each(lives(), [&](Slot slot) {
    const Process& one = processes_[slot];
    if (one.phase == Phase::Running && one.dies == kTimeMax && !one.executor.valid() &&
        !one.is_real)
      neighbour = slot;
  });
  if (neighbour != kNoSlot) crash(neighbour);
}

}  // namespace meseta::harness
