#include "engine/master/identity_claims.hpp"

#include <algorithm>
#include <utility>

namespace meseta {

Duration IdentityClaims::timeout_for(const Claim& claim, const Holder& holder,
                                     bool is_connected) const {
  if (claim.doubt == Doubt::RefusedBefore) return std::max(copy_wait_, kAnswerWait);
  const bool is_elsewhere = !holder.process.empty() && holder.address != claim.address;
  return is_connected || is_elsewhere || claim.doubt == Doubt::LostAddress ? kAnswerWait
                                                                           : Duration{};
}

IdentityClaims::Verdict IdentityClaims::decide(const Claim& claim, bool is_connected, Time now) {
  Holder& holder = holders_[claim.identity];
  const bool is_same_process = claim.process == holder.process;
  const bool is_holder = !holder.process.empty() &&
                         (holder.address == claim.address
                              ? is_same_process || claim.process.empty()
                              : is_same_process && claim.is_command && claim.doubt == Doubt::None);
  const Duration wait = timeout_for(claim, holder, is_connected);
  if (is_holder || wait == Duration{}) return Verdict::Admit;
  if (is_connected && holder.answered_ping >= claim.since) return Verdict::Refuse;
  if (holder.silent_since == kTimeMax) {
    holder.silent_since = now;
    return is_connected ? Verdict::Ping : Verdict::Wait;
  }
  const bool has_expired = now - holder.silent_since >= wait;
  return has_expired && std::exchange(holder.is_overdue, true) ? Verdict::Admit : Verdict::Wait;
}

void IdentityClaims::hold(const Claim& claim) {
  holders_[claim.identity] = {.process = claim.process, .address = claim.address};
}

bool IdentityClaims::is_held_by_other(const Claim& claim) const {
  const auto found = holders_.find(claim.identity);
  return found != holders_.end() && !found->second.process.empty() &&
         found->second.process != claim.process;
}

void IdentityClaims::record_answer(const std::string& identity, Time pinged_at) {
  const auto found = holders_.find(identity);
  if (found == holders_.end() || found->second.silent_since != pinged_at) return;
  found->second.answered_ping = pinged_at;
  found->second.silent_since = kTimeMax;
  found->second.is_overdue = false;
}

}  // namespace meseta
