// IdentityClaims is the rule that decides which of several processes may act as one agent.
//
// A copy of a machine has the identity of its original. So has the same machine after a reboot,
// while the master may still have its old session. Only a ping tells the two cases apart:
//
//     claim --> is the holder connected? --yes--> ping it --> it answers --> Refuse
//                         | no                       | silent for kAnswerWait
//                         '--> wait as long as the claim's doubt demands --> Admit
//
//   1. A claim is refused only if the holder has answered a ping that was sent after the claim
//      began. So both processes have run at the same time.
//   2. A claim from another address waits kAnswerWait even if the holder has no session. A process
//      that has been refused before waits `copy_wait`. So no copy takes over while the original's
//      agent restarts, or while a new leader is elected.
//   3. A pause of the master admits nobody: a wait must be over at two calls in a row.
//
// The transport asks before it opens a session, so the master never hears of a refused process.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "engine/base/time.hpp"

namespace meseta {

class IdentityClaims {
 public:
  static constexpr Duration kAnswerWait = seconds(10);

  // Doubt is what the claimant itself knows against its claim.
  enum class Doubt : std::uint8_t { None, LostAddress, RefusedBefore };
  struct Claim {
    std::string identity;
    std::string process;        // Empty if the claimant does not say. Then only the address counts.
    std::uint32_t address = 0;  // The source of the request.
    Doubt doubt = Doubt::None;
    Time since;
    bool is_command = false;  // A command beside `process` asks. It can use another route.
  };
  // After Ping, the caller pings the holder and reports its answer. After Ping and Wait, it asks
  // again shortly.
  enum class Verdict : std::uint8_t { Admit, Refuse, Ping, Wait };

  explicit IdentityClaims(Duration copy_wait) : copy_wait_(copy_wait) {}

  // `is_connected` says whether the holder of the identity has a session.
  [[nodiscard]] Verdict judge(const Claim& claim, bool is_connected, Time now);
  // Makes the claimant the holder. Call it when the claimant's session begins.
  void hold(const Claim& claim);
  // The holder has answered the ping that judge() demanded at `pinged_at`.
  void note_answer(const std::string& identity, Time pinged_at);
  // Returns true if another process than the claimant has had the latest session of the identity.
  [[nodiscard]] bool is_held_by_other(const Claim& claim) const;
  void forget(const std::string& identity) { holders_.erase(identity); }

 private:
  struct Holder {
    std::string process;  // Empty if this master has not had a session with the identity.
    std::uint32_t address = 0;
    // When the holder was first found without a session, or got the ping that it has not answered.
    Time silent_since = kTimeMax;
    Time answered_ping = {};  // When the latest ping that it has answered was sent.
    bool is_overdue = false;  // The previous call of judge() has found the wait over.
  };

  [[nodiscard]] Duration wait_for(const Claim& claim, const Holder& holder,
                                  bool is_connected) const;

  Duration copy_wait_;
  std::map<std::string, Holder> holders_;
};

}  // namespace meseta
