// This part of SimulatedLauncher handles the exits and restarts of agents, and the faults that kill
// simulated processes.
#include <csignal>

#include "backends/linux/containers/launcher/task_report.hpp"
#include "harness/tasks/simulated_launcher.hpp"

namespace meseta::harness {

namespace {

constexpr Site kCrashSite{"played.strike"};
constexpr Site kStrayKillSite{"played.stray"};

// How long to wait for a restarted agent to recover its tasks. It can be short, because an agent
// recovers them in its first event.
constexpr Duration kRecoveryWait = milliseconds(1);

}  // namespace

void SimulatedLauncher::join(Place place) {
  Machine& agent_machine = machine(place);
  agent_machine.has_agent = true;
  ++agent_machine.mark;
  if (agent_machine.processes.empty()) return;
  host_.agenda().add(doer_, world_.now() + kRecoveryWait, kMachineBit | place.value,
                     agent_machine.mark);
}

void SimulatedLauncher::leave(Place place) {
  Machine& agent_machine = machine(place);
  agent_machine.has_agent = false;
  ++agent_machine.mark;
  agent_machine.processes.for_each(live_filter(), [&](Slot slot) {
    Process& process = processes_[slot];
    if (executors_.has(process.owner)) return;
    process.owner = {};
    if (process.executor.valid()) executors_.lose_agent(process.executor);
    if (!process.outlives_agent) release(slot);
  });
  if (agent_machine.processes.empty()) return;
  host_.agenda().add(doer_, world_.now() + host_.recovery_timeout(), kMachineBit | place.value,
                     agent_machine.mark);
}

void SimulatedLauncher::vanish(Place place) {
  machine(place).processes.for_each(live_filter(), [&](Slot slot) { release(slot); });
}

// Ends the processes on this machine that have no owner. Either no agent has restarted within the
// recovery timeout, or the restarted agent has no record of them.
void SimulatedLauncher::end_orphans(Place place) {
  const Machine& agent_machine = machine(place);
  agent_machine.processes.for_each(live_filter(), [&](Slot slot) {
    Process& process = processes_[slot];
    if (process.owner.valid()) return;
    if (agent_machine.has_agent) return release(slot);
    process.dies_at = world_.now();
    advance(slot);
  });
}

void SimulatedLauncher::crash_tasks(Place place, std::uint32_t per_million, std::uint64_t strike) {
  std::uint64_t ordinal = 0;
  machine(place).processes.for_each(live_filter(), [&](Slot slot) {
    const bool hit = choices_.happens(per_million, kCrashSite, strike, ++ordinal);
    if (hit && processes_[slot].phase == Phase::Running && !processes_[slot].is_real) crash(slot);
  });
}

void SimulatedLauncher::crash(Slot slot) {
  finish(processes_[slot], {.how = ContainerEnd::How::Signaled, .code = SIGKILL});
  advance(slot);
}

void SimulatedLauncher::crash_neighbour(Slot killed) {
  const Place place = processes_[killed].key.place;
  if (!fault_occurs(place, Trouble::StrayKills, kStrayKillSite, kills_)) return;
  Slot neighbour = kNoSlot;
  machine(place).processes.for_each(live_filter(), [&](Slot slot) {
    const Process& one = processes_[slot];
    if (one.phase == Phase::Running && one.dies_at == kTimeMax && !one.executor.valid() &&
        !one.is_real)
      neighbour = slot;
  });
  if (neighbour != kNoSlot) crash(neighbour);
}

}  // namespace meseta::harness
