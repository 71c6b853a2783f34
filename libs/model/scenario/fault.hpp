// FaultSpec is one fault of a scenario: what fails, when, where and for how long. fault_kinds.hpp
// describes the kinds.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "engine/base/time.hpp"

namespace meseta {

struct FaultSpec {
  // In the order of fault_kinds().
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
    // Tasks again, as kinds keep their numbers.
    FailChecks,
    FailCard,
    FailImages,
    TakeRoom,
  };

  Kind kind = Kind::Lose;
  Duration at;                   // Counted from the start of the run.
  std::optional<Duration> heal;  // Duration of the fault. Without: until the end of the run.
  std::int64_t size = 0;         // In the unit of its kind. 0 for kinds without a size.

  // Where it happens. Exactly one of the four is not empty.
  std::string domain;     // All agents in this domain, see in_domain().
  std::string agents;     // All agents of this class, or one agent, see find_agent().
  std::string framework;  // All frameworks of this name, see is_called().
  std::string master;     // kLeader, kAllMasters, or the number of a master.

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
