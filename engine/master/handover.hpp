// Handover decides whether the leader should resign in favor of a standby master that is in a
// better condition.
//
// Masters publish their condition (MasterFitness) in the store. A master that can write to the
// store is fitter than one that cannot. If they are equal in that, a master with a valid
// certificate is fitter than one whose certificate has expired. The leader hands over:
//   - to a fitter standby;
//   - to an equally fit standby, if more agents ask that standby for a leader than the leader can
//     reach, and these two groups together are a majority of all agents.
//
// Leadership does not go back and forth, because each handover leads to a fitter master or to more
// reachable agents. The reports can be misleading, for example if every leader refuses some agents.
// So each handover because of agents doubles the minimum time for which this master leads. That
// time is reset once the master leads a majority of the agents and no standby has a better claim.
//
// The caller must call decide() several times per session timeout, pass only the reports of masters
// that are still in the store, and resign on the master's behalf. MasterOptions::handover_grace
// gives the caller time to do so.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

#include "engine/base/time.hpp"

namespace meseta {

struct MasterFitness {
  bool can_write = true;
  bool certificate_expired = false;
  // For the leader, the number of agents that it reaches (Master::agents_reached()). For a standby,
  // the number of agents that have recently asked it for the leader because no leader answers them.
  std::uint32_t agents = 0;
};

class Handover {
 public:
  enum class Reason : std::uint8_t { CannotWrite, CertificateEnded, AgentsLost };
  // The upper bound, in session timeouts, of the time that a leader waits before it hands over
  // because of agents.
  static constexpr std::uint32_t kWaitTimeoutsMax = 32;

  // Use one object for all leadership terms of a process, because it remembers earlier handovers.
  explicit Handover(Duration session_timeout) : timeout_(session_timeout) {}

  void elected(Time now);
  // Returns the reason why the leader must resign, or nullopt if it should keep leading.
  // `agents_known` is the value of Master::agents_known().
  [[nodiscard]] std::optional<Reason> decide(const MasterFitness& leader,
                                             std::uint32_t agents_known,
                                             std::span<const MasterFitness> standbys, Time now);

  // Returns true if a standby that is next in line to lead should let one of `others` go first.
  // Among masters that see the same reports, it returns false for at least one. `others` may
  // include the standby's own report.
  [[nodiscard]] static bool should_defer(const MasterFitness& own,
                                         std::span<const MasterFitness> others);

 private:
  Duration timeout_;
  Time elected_at_;
  std::optional<Time> rival_since_;
  // The highest number of agents that the leader has reached since rival_since_.
  std::uint32_t reached_ = 0;
  // How many session timeouts after its election the leader waits for agents to reregister before
  // it may hand over.
  std::uint32_t wait_timeouts_ = 1;
};

// Returns the reason as a phrase for a log message, such as "it cannot write to the store".
[[nodiscard]] std::string_view describe(Handover::Reason reason);

}  // namespace meseta
