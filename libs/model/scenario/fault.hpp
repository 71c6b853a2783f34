// FaultSpec is one fault of a scenario: what fails, when, where and for how long. fault_kinds.hpp
// describes the kinds.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "engine/base/time.hpp"

namespace meseta {

struct FaultSpec {
  // The kinds must be in the same order as the table that fault_kinds() returns.
  enum class Kind : std::uint8_t {
    // Processes.
    Lose,
    Crash,
    Restart,
    Reboot,
    Pause,
    Reformat,
    // Network.
    CutOff,
    Deaf,
    Mute,
    Split,
    CutFromPeers,
    CutFromQuorum,
    BreakSessions,
    BreakLate,
    LoseMessages,
    SlowLink,
    Jitter,
    Clog,
    RefuseSessions,
    IgnorePings,
    // Clocks.
    FastClock,
    SlowClock,
    ClockLeap,
    ClockAhead,
    ClockBehind,
    // Disks.
    SlowDisk,
    HungDisk,
    FailingDisk,
    FullDisk,
    CrashInWrite,
    // Tasks.
    FailLaunches,
    SlowLaunches,
    HungLaunches,
    KillTasks,
    UnseenTasks,
    SlowKills,
    HungKills,
    StrayKills,
    // Frameworks.
    DeclineAll,
    KeepOffers,
    ReuseNames,
    Overdraw,
    AskForAll,
    AskForStrangers,
    Burst,
    LargeTasks,
    // Operators.
    ChangeWeight,
    ChangeQuota,
    ChangeRateLimit,
    StrikeFromWhitelist,
    Deactivate,
    Drain,
    Maintain,
    TakeDown,
    // Identities.
    LoseRegistry,
    RestoreRegistry,
    OtherCluster,
    PreviousRelease,
    // Leadership.
    CutFromAgents,
    DeafToAgents,
    MuteToAgents,
    RefuseWrites,
    CertificateEnds,
    StoreDown,
    CompactRegistry,
    // More task faults. They come last because existing kinds must keep their numbers.
    FailChecks,
    FailCard,
    FailImages,
    TakeRoom,
  };

  Kind kind = Kind::Lose;
  Duration at;  // The time at which the fault begins, measured from the start of the run.
  // How long the fault lasts. If unset, it lasts until the end of the run.
  std::optional<Duration> heal;
  // The magnitude of the fault, in the unit that FaultKind::unit gives. It is 0 for kinds that have
  // no size.
  std::int64_t size = 0;

  // The next four fields name the fault's target. Exactly one of them is not empty.
  std::string domain;  // Targets all agents in this domain. See in_domain().
  // Targets all agents of the class with this name, or the single agent with this name. See
  // find_agent().
  std::string agents;
  std::string framework;  // Targets all frameworks with this name. See is_called().
  // Targets masters. The value is kLeader, kAllMasters, or the number of one master.
  std::string master;

  static constexpr const char* kLeader = "leader";
  static constexpr const char* kAllMasters = "all";

  friend bool operator==(const FaultSpec&, const FaultSpec&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("kind", self.kind);
    v("at", self.at);
    v("heal", self.heal);
    v("size", self.size);
    v("domain", self.domain);
    v("agents", self.agents);
    v("framework", self.framework);
    v("master", self.master);
  }
};

}  // namespace meseta
