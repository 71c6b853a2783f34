#include "model/scenario/fault_kinds.hpp"

#include <algorithm>
#include <iterator>

#include "engine/base/check.hpp"

namespace meseta {

namespace {

using Kind = FaultSpec::Kind;
using Heals = FaultKind::Heals;
using Of = FaultKind::Of;

constexpr FaultKind kTable[] = {
    {Kind::Lose, Of::Processes, "lose",
     "The machine goes down with its processes and tasks. It boots when the fault ends.",
     FaultKind::Anybody, Heals::IfAsked},
    {Kind::Crash, Of::Processes, "crash",
     "The process stops, and starts again when the fault ends. On an agent, only checkpointed "
     "tasks "
     "keep running.",
     FaultKind::Anybody, Heals::IfAsked},
    {Kind::Restart, Of::Processes, "restart", "The process stops and starts again at once.",
     FaultKind::Anybody, Heals::AtOnce},
    {Kind::Reboot, Of::Processes, "reboot", "The machine goes down and boots again at once.",
     FaultKind::Anybody, Heals::AtOnce},
    {Kind::Pause, Of::Processes, "pause",
     "The process handles no messages and answers no pings. When the fault ends, it handles all "
     "messages that have arrived.",
     FaultKind::Anybody, Heals::Certainly},
    {Kind::Reformat, Of::Processes, "reformat",
     "The machine goes down. It boots with an empty disk when the fault ends, as if its data could "
     "not be read.",
     FaultKind::Agents, Heals::IfAsked},
    {Kind::CutOff, Of::Network, "cut_off",
     "The machine can neither send nor receive. Its processes and tasks keep running.",
     FaultKind::Anybody, Heals::IfAsked},
    {Kind::Deaf, Of::Network, "deaf", "The machine receives nothing, so its sessions break.",
     FaultKind::Anybody, Heals::IfAsked},
    {Kind::Mute, Of::Network, "mute",
     "Nothing that the machine sends arrives, so its sessions break.", FaultKind::Anybody,
     Heals::IfAsked},
    {Kind::Split, Of::Network, "split",
     "The affected machines can reach each other, but cannot reach any other machine or the "
     "quorum.",
     FaultKind::Anybody, Heals::IfAsked},
    {Kind::CutFromPeers, Of::Network, "cut_from_peers",
     "The machine reaches only the quorum. A leader's lease does not expire.", FaultKind::Anybody,
     Heals::IfAsked},
    {Kind::CutFromQuorum, Of::Network, "cut_from_quorum",
     "The machine reaches everything except the quorum.", FaultKind::Anybody, Heals::IfAsked},
    {Kind::BreakSessions, Of::Network, "break_sessions",
     "All sessions break. Messages in transit are lost.", FaultKind::Anybody, Heals::AtOnce},
    {Kind::BreakLate, Of::Network, "break_late",
     "All sessions break. Messages in transit may still arrive.", FaultKind::Anybody,
     Heals::AtOnce},
    {Kind::LoseMessages, Of::Network, "lose_messages",
     "Each message may be lost, with probability `size`. A loss breaks the message's session.",
     FaultKind::Anybody, Heals::IfAsked, FaultKind::Unit::Odds, 10, 100'000},
    {Kind::SlowLink, Of::Network, "slow_link", "Each message is delayed by `size`.",
     FaultKind::Anybody, Heals::IfAsked, FaultKind::Unit::Time, milliseconds(1).ns, seconds(10).ns},
    {Kind::Jitter, Of::Network, "jitter",
     "Each message is delayed by up to `size`, so messages of different sessions can arrive out of "
     "order.",
     FaultKind::Anybody, Heals::IfAsked, FaultKind::Unit::Time, milliseconds(1).ns, seconds(10).ns},
    {Kind::Clog, Of::Network, "clog",
     "Messages to and from the machine are held back. They all arrive when the fault ends.",
     FaultKind::Anybody, Heals::Certainly},
    {Kind::RefuseSessions, Of::Network, "refuse_sessions",
     "No session can be opened to or from the machine. Open sessions stay open.",
     FaultKind::Anybody, Heals::IfAsked},
    {Kind::IgnorePings, Of::Network, "ignore_pings",
     "The process ignores pings, but answers everything else.", FaultKind::Anybody, Heals::IfAsked},
    {Kind::FastClock, Of::Clocks, "fast_clock", "The clock runs too fast by `size`.",
     FaultKind::Anybody, Heals::IfAsked, FaultKind::Unit::Odds, 10, 100'000},
    {Kind::SlowClock, Of::Clocks, "slow_clock", "The clock runs too slowly by `size`.",
     FaultKind::Anybody, Heals::IfAsked, FaultKind::Unit::Odds, 10, 100'000},
    {Kind::ClockLeap, Of::Clocks, "clock_leap",
     "The clock of the process jumps ahead by `size`, as if the machine had been suspended.",
     FaultKind::Anybody, Heals::AtOnce, FaultKind::Unit::Time, milliseconds(1).ns, hours(1).ns},
    {Kind::ClockAhead, Of::Clocks, "clock_ahead",
     "The clock is set ahead by `size`, and back when the fault ends. The process restarts each "
     "time.",
     FaultKind::Anybody, Heals::IfAsked, FaultKind::Unit::Time, milliseconds(1).ns, days(30).ns},
    {Kind::ClockBehind, Of::Clocks, "clock_behind",
     "The clock is set back by `size`, and ahead when the fault ends. The process restarts each "
     "time.",
     FaultKind::Anybody, Heals::IfAsked, FaultKind::Unit::Time, milliseconds(1).ns, days(30).ns},
    {Kind::SlowDisk, Of::Disks, "slow_disk", "Each sync to disk is delayed by `size`.",
     FaultKind::Anybody, Heals::IfAsked, FaultKind::Unit::Time, milliseconds(1).ns, seconds(30).ns},
    {Kind::HungDisk, Of::Disks, "hung_disk", "No sync to disk completes until the fault ends.",
     FaultKind::Anybody, Heals::Certainly},
    {Kind::FailingDisk, Of::Disks, "failing_disk",
     "Each record may fail to be written, with probability `size`. The records queued behind it "
     "fail too.",
     FaultKind::Anybody, Heals::IfAsked, FaultKind::Unit::Odds, 1'000, 500'000},
    {Kind::FullDisk, Of::Disks, "full_disk", "No record can be written to disk.",
     FaultKind::Anybody, Heals::Certainly},
    {Kind::CrashInWrite, Of::Disks, "crash_in_write",
     "The process crashes during its next write to disk, and starts again at once.",
     FaultKind::Anybody, Heals::IfAsked},
    {Kind::FailLaunches, Of::Tasks, "fail_launches",
     "Each task may fail to start, with probability `size`.", FaultKind::Agents, Heals::IfAsked,
     FaultKind::Unit::Odds, 10'000, 1'000'000},
    {Kind::SlowLaunches, Of::Tasks, "slow_launches", "The start of each task is delayed by `size`.",
     FaultKind::Agents, Heals::IfAsked, FaultKind::Unit::Time, milliseconds(1).ns, minutes(10).ns},
    {Kind::HungLaunches, Of::Tasks, "hung_launches", "New launches hang until the fault ends.",
     FaultKind::Agents, Heals::Certainly},
    {Kind::KillTasks, Of::Tasks, "kill_tasks",
     "Each running task may die, with probability `size`.", FaultKind::Agents, Heals::AtOnce,
     FaultKind::Unit::Odds, 10'000, 1'000'000},
    {Kind::UnseenTasks, Of::Tasks, "unseen_tasks",
     "The agent does not notice that tasks have started or ended until the fault ends.",
     FaultKind::Agents, Heals::Certainly},
    {Kind::SlowKills, Of::Tasks, "slow_kills", "Each kill is delayed by `size`.", FaultKind::Agents,
     Heals::IfAsked, FaultKind::Unit::Time, milliseconds(1).ns, minutes(10).ns},
    {Kind::HungKills, Of::Tasks, "hung_kills", "New kills hang until the fault ends.",
     FaultKind::Agents, Heals::Certainly},
    {Kind::StrayKills, Of::Tasks, "stray_kills",
     "Each kill may also hit another task, with probability `size`.", FaultKind::Agents,
     Heals::IfAsked, FaultKind::Unit::Odds, 10'000, 1'000'000},
    {Kind::DeclineAll, Of::Frameworks, "decline_all",
     "The framework declines all offers without a filter, so that it gets them again soon.",
     FaultKind::Frameworks, Heals::IfAsked},
    {Kind::KeepOffers, Of::Frameworks, "keep_offers",
     "The framework does not answer offers until the fault ends.", FaultKind::Frameworks,
     Heals::Certainly},
    {Kind::ReuseNames, Of::Frameworks, "reuse_names",
     "On some offers, the framework launches a task with the name of a live or unreachable task.",
     FaultKind::Frameworks, Heals::IfAsked},
    {Kind::Overdraw, Of::Frameworks, "overdraw",
     "On some offers, the framework launches a task that needs more than was offered.",
     FaultKind::Frameworks, Heals::IfAsked},
    {Kind::AskForAll, Of::Frameworks, "ask_for_all",
     "On some offers, the framework reconciles all its tasks `size` times.", FaultKind::Frameworks,
     Heals::IfAsked, FaultKind::Unit::Count, 1, 20},
    {Kind::AskForStrangers, Of::Frameworks, "ask_for_strangers",
     "On some offers, the framework reconciles `size` tasks that never existed.",
     FaultKind::Frameworks, Heals::IfAsked, FaultKind::Unit::Count, 1, 200},
    {Kind::Burst, Of::Frameworks, "burst",
     "On some offers, the framework launches up to `size` short tasks at once, even if there is "
     "not enough free capacity.",
     FaultKind::Frameworks, Heals::IfAsked, FaultKind::Unit::Count, 1, 100},
    {Kind::LargeTasks, Of::Frameworks, "large_tasks",
     "On some offers, the framework launches a task with a description of `size` KB.",
     FaultKind::Frameworks, Heals::IfAsked, FaultKind::Unit::Count, 1, 1000},
    {Kind::ChangeWeight, Of::Operators, "change_weight",
     "The weight of the framework's role is set to `size`.", FaultKind::Frameworks, Heals::IfAsked,
     FaultKind::Unit::Count, 2, 1000},
    {Kind::ChangeQuota, Of::Operators, "change_quota",
     "The framework's role is limited to `size` CPUs. Running tasks continue.",
     FaultKind::Frameworks, Heals::IfAsked, FaultKind::Unit::Count, 1, 1000},
    {Kind::ChangeRateLimit, Of::Operators, "change_rate_limit",
     "The framework's principal is limited to `size` calls a second. Without a principal, nothing "
     "happens.",
     FaultKind::Frameworks, Heals::IfAsked, FaultKind::Unit::Count, 1, 10'000},
    {Kind::StrikeFromWhitelist, Of::Operators, "strike_from_whitelist",
     "The agent is removed from the whitelist, so its resources are not offered.",
     FaultKind::Agents, Heals::IfAsked},
    {Kind::Deactivate, Of::Operators, "deactivate",
     "The agent is deactivated, and reactivated when the fault ends.", FaultKind::Agents,
     Heals::IfAsked},
    {Kind::Drain, Of::Operators, "drain",
     "The agent is drained, and reactivated when the fault ends.", FaultKind::Agents,
     Heals::IfAsked},
    {Kind::Maintain, Of::Operators, "maintain",
     "The machine is added to the maintenance schedule, beginning one minute later.",
     FaultKind::Agents, Heals::IfAsked},
    {Kind::TakeDown, Of::Operators, "take_down",
     "The machine goes down for maintenance. It comes up when the fault ends.", FaultKind::Agents,
     Heals::IfAsked},
    {Kind::LoseRegistry, Of::Identities, "lose_registry",
     "Regardless of which master is named, all masters stop and start again with an empty "
     "registry.",
     FaultKind::Masters, Heals::AtOnce},
    {Kind::RestoreRegistry, Of::Identities, "restore_registry",
     "Regardless of which master is named, all masters stop and start again with a backup of the "
     "registry. `size` is the age of the backup.",
     FaultKind::Masters, Heals::AtOnce, FaultKind::Unit::Time, seconds(1).ns, hours(1).ns},
    {Kind::OtherCluster, Of::Identities, "other_cluster",
     "The machine goes down, and boots with an agent's disk from another cluster. The masters "
     "refuse it. When the fault ends, it boots with its own disk.",
     FaultKind::Agents, Heals::IfAsked},
    {Kind::PreviousRelease, Of::Identities, "previous_release",
     "The machine goes down, and boots with an empty disk and an agent of the previous release. "
     "When the fault ends, the agent is upgraded. Its checkpointed tasks keep running.",
     FaultKind::Agents, Heals::IfAsked},
    {Kind::CutFromAgents, Of::Leadership, "cut_from_agents",
     "The master and the agents cannot reach each other. The master still reaches the quorum and "
     "the frameworks.",
     FaultKind::Masters, Heals::IfAsked},
    {Kind::DeafToAgents, Of::Leadership, "deaf_to_agents",
     "The master receives nothing from agents, so their sessions break.", FaultKind::Masters,
     Heals::IfAsked},
    {Kind::MuteToAgents, Of::Leadership, "mute_to_agents",
     "Nothing that the master sends to agents arrives, so their sessions break.",
     FaultKind::Masters, Heals::IfAsked},
    {Kind::RefuseWrites, Of::Leadership, "refuse_writes",
     "The master cannot write to the registry. It still takes part in elections.",
     FaultKind::Masters, Heals::IfAsked},
    {Kind::CertificateEnds, Of::Leadership, "certificate_ends",
     "The master's certificate expires, and is renewed when the fault ends. No session can be "
     "opened to the master. Open sessions stay open.",
     FaultKind::Masters, Heals::IfAsked},
    {Kind::StoreDown, Of::Leadership, "store_down",
     "No machine can reach the quorum, regardless of which master is named. Tasks keep running.",
     FaultKind::Masters, Heals::IfAsked},
    {Kind::CompactRegistry, Of::Leadership, "compact_registry",
     "The registry is compacted, regardless of which master is named. Later leaders load the "
     "result.",
     FaultKind::Masters, Heals::AtOnce},
    {Kind::FailChecks, Of::Tasks, "fail_checks",
     "All task checks fail, as when a dependency is slow.", FaultKind::Agents, Heals::Certainly},
    {Kind::FailCard, Of::Tasks, "fail_card",
     "Each task that gets the first GPU card of its agent fails to start.", FaultKind::Agents,
     Heals::IfAsked},
    {Kind::FailImages, Of::Tasks, "fail_images",
     "Each instance of a service or a job that has an image fails to start, as when Docker is "
     "down.",
     FaultKind::Agents, Heals::IfAsked},
    {Kind::TakeRoom, Of::Tasks, "take_room",
     "Another framework takes all capacity that is or becomes free, and keeps it until the fault "
     "ends.",
     FaultKind::Agents, Heals::Certainly},
};

consteval bool in_order() {
  for (std::size_t i = 0; i < std::size(kTable); ++i) {
    if (static_cast<std::size_t>(kTable[i].kind) != i) return false;
  }
  return true;
}
static_assert(in_order());

}  // namespace

std::span<const FaultKind> fault_kinds() { return kTable; }

const FaultKind& fault_kind(FaultSpec::Kind kind) {
  CHECK(static_cast<std::size_t>(kind) < std::size(kTable));
  return kTable[static_cast<std::size_t>(kind)];
}

bool has_fault_of(Of group, std::span<const FaultSpec> faults) {
  return std::any_of(faults.begin(), faults.end(), [group](const FaultSpec& fault) {
    return fault_kind(fault.kind).of == group;
  });
}

const FaultKind* find_fault_kind(std::string_view name) {
  const auto* const found =
      std::find_if(std::begin(kTable), std::end(kTable),
                   [name](const FaultKind& kind) { return kind.name == name; });
  return found == std::end(kTable) ? nullptr : found;
}

}  // namespace meseta
