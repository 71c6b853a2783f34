// IdentityClaims decides which of several processes may act as the same agent.
//
// A cloned machine has the same agent identity as its original. A rebooted machine also returns
// with the same identity, while the master may still have its old session. Only a ping to the
// current holder of the identity can tell these two cases apart:
//
//     claim --> is the holder connected? --yes--> ping it --> it answers --> Refuse
//                         | no                       | silent for kAnswerWait
//                         '--> wait as long as the claim's doubt demands --> Admit
//
// The rules are:
//   1. A claim is refused only if the holder has answered a ping that was sent after the claim
//      began. This proves that both processes were running at the same time.
//   2. A claim from another address waits for kAnswerWait even if the holder has no session. A
//      process that has been refused before waits for `copy_wait`. So a clone does not take over
//      while the original agent restarts, or while a new leader is being elected.
//   3. A wait must have expired in two consecutive calls, so that a pause of the master's own
//      process does not admit a claim.
//
// The transport asks this class before it opens a session, so the master never sees a refused
// process.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "engine/base/time.hpp"

namespace meseta {

class IdentityClaims {
 public:
  static constexpr Duration kAnswerWait = seconds(10);

  // A reason to distrust a claim, which the claiming process reports about itself.
  enum class Doubt : std::uint8_t { None, LostAddress, RefusedBefore };
  struct Claim {
    std::string identity;
    // Identifies the claiming process. If it is empty, the claim is compared only by its address.
    std::string process;
    std::uint32_t address = 0;  // The source IP address of the request.
    Doubt doubt = Doubt::None;
    Time since;
    // True if the request comes from a command that runs next to `process`. Such a request can
    // arrive from another address.
    bool is_command = false;
  };
  // The decision about a claim. After Ping, the caller must ping the holder and pass its answer to
  // record_answer(). After Ping or Wait, the caller must call decide() again shortly.
  enum class Verdict : std::uint8_t { Admit, Refuse, Ping, Wait };

  explicit IdentityClaims(Duration copy_wait) : copy_wait_(copy_wait) {}

  // Decides whether the claiming process may use the identity. `is_connected` says whether the
  // current holder of the identity has a session.
  [[nodiscard]] Verdict decide(const Claim& claim, bool is_connected, Time now);
  // Makes the claiming process the holder of the identity. Call it when that process's session
  // begins.
  void hold(const Claim& claim);
  // Records that the holder has answered the ping that decide() requested at `pinged_at`.
  void record_answer(const std::string& identity, Time pinged_at);
  // Returns true if the identity's most recent session belonged to a process other than the
  // claiming one.
  [[nodiscard]] bool is_held_by_other(const Claim& claim) const;
  void forget(const std::string& identity) { holders_.erase(identity); }

 private:
  struct Holder {
    // The process that holds the identity. It is empty if this master has had no session with the
    // identity.
    std::string process;
    std::uint32_t address = 0;
    // The time at which the holder was first found without a session, or was sent a ping that it
    // has not answered. It is kTimeMax if neither applies.
    Time silent_since = kTimeMax;
    Time answered_ping = {};  // The time at which the most recently answered ping was sent.
    // True if the previous call of decide() already found that the wait had expired.
    bool is_overdue = false;
  };

  [[nodiscard]] Duration timeout_for(const Claim& claim, const Holder& holder,
                                     bool is_connected) const;

  Duration copy_wait_;
  std::map<std::string, Holder> holders_;
};

}  // namespace meseta
