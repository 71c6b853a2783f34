// IdentityGuard is how a leader keeps copies of machines out. It applies the rule of
// engine/master/identity_claims.hpp to the sessions of agents.
//
// An identity is the principal of a machine in a cluster with accounts, and else an agent's id.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "backends/linux/daemon/log/event_log.hpp"
#include "backends/linux/io/net/http_exchange.hpp"
#include "backends/linux/io/reactor/reactor.hpp"
#include "engine/master/identity_claims.hpp"
#include "engine/master/master.hpp"

namespace meseta {

class PeerSession;

// With these HTTP statuses, a leader tells a machine that it is a copy, or that it was removed.
inline constexpr unsigned kCopyStatus = 423;
inline constexpr unsigned kRemovedStatus = 410;

// A claimant sends its doubt as one of these words.
[[nodiscard]] std::string_view word_of(IdentityClaims::Doubt doubt);
[[nodiscard]] IdentityClaims::Doubt doubt_named(std::string_view word);

class IdentityGuard {
 public:
  using Claim = IdentityClaims::Claim;

  // The arguments must outlive the guard, and the guard must outlive the run of the reactor.
  IdentityGuard(Reactor& reactor, EventLog& log, const Master& master);

  // Calls `admitted`, now or within seconds, or else answers the request with a refusal.
  void check(Claim claim, std::shared_ptr<HttpExchange> exchange, std::function<void()> admitted);
  // Returns true if the claim can be admitted at once. This is for agents of earlier releases,
  // which name their id only when they register, and which try again.
  [[nodiscard]] bool admits_now(Claim claim);
  // Returns true if another process than the claimant has had the latest session of the identity.
  [[nodiscard]] bool is_held_by_other(const Claim& claim) const {
    return claims_ && claims_->is_held_by_other(claim);
  }
  // Gives the identity to this session, and ends the session that has had it.
  void hold(const Claim& claim, const std::shared_ptr<PeerSession>& session);

 private:
  void decide(const Claim& claim, const std::shared_ptr<HttpExchange>& exchange,
              const std::function<void()>& admitted);
  [[nodiscard]] IdentityClaims::Verdict judge(const Claim& claim);
  void follow_epoch();
  void forget_ended();
  [[nodiscard]] std::shared_ptr<PeerSession> session_of(const std::string& identity);

  Reactor& reactor_;
  EventLog& log_;
  const Master& master_;
  Epoch epoch_;
  std::optional<IdentityClaims> claims_;  // Each term as the leader begins with new ones.
  std::map<std::string, std::weak_ptr<PeerSession>> sessions_;  // By identity.
};

}  // namespace meseta
