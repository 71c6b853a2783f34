// IdentityGuard lets a leader keep out clones (copies) of agent machines. It applies the rules of
// engine/master/identity_claims.hpp to the sessions of agents.
//
// In a cluster with accounts, an identity is the principal of a machine. In other clusters it is an
// agent's id.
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

// The HTTP statuses with which a leader tells a machine that it is a clone of another machine, or
// that it has been removed from the cluster.
inline constexpr unsigned kCopyStatus = 423;
inline constexpr unsigned kRemovedStatus = 410;

// These convert an IdentityClaims::Doubt to and from the word that an agent sends in the parameter
// `doubt`. An unknown word means Doubt::None.
[[nodiscard]] std::string_view doubt_name(IdentityClaims::Doubt doubt);
[[nodiscard]] IdentityClaims::Doubt doubt_named(std::string_view word);

class IdentityGuard {
 public:
  using Claim = IdentityClaims::Claim;

  // The arguments must outlive the guard, and the guard must outlive the run of the reactor.
  IdentityGuard(Reactor& reactor, EventLog& log, const Master& master);

  // Decides whether the claiming process may use its identity. Either calls `admitted` or answers
  // `exchange` with a refusal, immediately or within several seconds.
  void check(Claim claim, std::shared_ptr<HttpExchange> exchange, std::function<void()> admitted);
  // Returns true if the claim can be admitted without waiting. This is for agents of earlier
  // releases, which name their id only when they register, and which retry if they are refused.
  [[nodiscard]] bool admits_now(Claim claim);
  // Returns true if the identity's most recent session belonged to a process other than the
  // claiming one.
  [[nodiscard]] bool is_held_by_other(const Claim& claim) const {
    return claims_ && claims_->is_held_by_other(claim);
  }
  // Makes `session` the holder of the claimed identity, and closes the session that held it before.
  void hold(const Claim& claim, const std::shared_ptr<PeerSession>& session);

 private:
  void decide(const Claim& claim, const std::shared_ptr<HttpExchange>& exchange,
              const std::function<void()>& admitted);
  [[nodiscard]] IdentityClaims::Verdict judge(const Claim& claim);
  void reset_if_new_epoch();
  void forget_ended();
  [[nodiscard]] std::shared_ptr<PeerSession> session_of(const std::string& identity);

  Reactor& reactor_;
  EventLog& log_;
  const Master& master_;
  Epoch epoch_;
  // The claims of the current epoch. They are reset each time this master becomes the leader.
  std::optional<IdentityClaims> claims_;
  // The most recent session of each identity.
  std::map<std::string, std::weak_ptr<PeerSession>> sessions_;
};

}  // namespace meseta
