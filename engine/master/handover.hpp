// Handover decides whether the leader gives way to a standby master that would do better.
//
// Masters tell each other through the store how they are. One is fitter than another if only it can
// write, or else if only its certificate is valid. The leader hands over
//   - to a fitter standby;
//   - to one that is as fit, if more agents ask there for a leader than the leader reaches, and
//     both together are most agents.
//
// Leadership does not go back and forth, as each step leads to a fitter master or to more agents.
// Reports can mislead, as with agents that every leader refuses. So a master leads twice as long
// after each handover for agents, until it has once led most agents without a rival.
//
// The caller asks several times in a session timeout, gives only reports of masters that are still
// in the store, and resigns for the master. MasterOptions::handover_grace gives it the time.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

#include "engine/base/time.hpp"

namespace meseta {

struct MasterFitness {
  bool can_write = true;
  bool certificate_ended = false;
  // The leader: Master::agents_reached(). A standby: the agents that have lately asked it for a
  // leader, as none answers them.
  std::uint32_t agents = 0;
};

class Handover {
 public:
  enum class Reason : std::uint8_t { CannotWrite, CertificateEnded, AgentsLost };
  static constexpr std::uint32_t kTermsMax = 32;  // In session timeouts.

  // One object serves all terms of a process.
  explicit Handover(Duration session_timeout) : timeout_(session_timeout) {}

  void elected(Time now);
  // Why the leader must resign now, if it must. `agents_known` is Master::agents_known().
  [[nodiscard]] std::optional<Reason> decide(const MasterFitness& leader,
                                             std::uint32_t agents_known,
                                             std::span<const MasterFitness> standbys, Time now);

  // Whether a standby whose turn it is lets another go first. Of masters that see the same reports
  // at least one does not. `others` may include its own.
  [[nodiscard]] static bool defers(const MasterFitness& own, std::span<const MasterFitness> others);

 private:
  Duration timeout_;
  Time elected_at_;
  std::optional<Time> rival_since_;
  std::uint32_t reached_ = 0;  // The most agents since then.
  std::uint32_t terms_ = 1;    // For so many session timeouts it waits for agents to come.
};

// For a log: "it cannot write to the store".
[[nodiscard]] std::string_view describe(Handover::Reason reason);

}  // namespace meseta
