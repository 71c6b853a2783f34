#include "backends/linux/daemon/transport/identity_guard.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "backends/linux/daemon/transport/peer_session.hpp"
#include "services/network/ip_range.hpp"

namespace meseta {

namespace {

constexpr std::array<std::string_view, 3> kDoubtNames{"", "lost_address", "refused_before"};
constexpr Duration kClaimPoll = milliseconds(20);
constexpr Duration kClaimWaitMax = IdentityClaims::kAnswerWait + seconds(2);
// The guard remembers at least this many identities beyond the agents of the registry.
constexpr std::size_t kEndedIdentitiesMax = 1'000;

}  // namespace

std::string_view doubt_name(IdentityClaims::Doubt doubt) {
  return kDoubtNames.at(static_cast<std::size_t>(doubt));
}

IdentityClaims::Doubt doubt_named(std::string_view word) {
  const auto* const found = std::ranges::find(kDoubtNames, word);
  return found == kDoubtNames.end()
             ? IdentityClaims::Doubt::None
             : static_cast<IdentityClaims::Doubt>(found - kDoubtNames.begin());
}

IdentityGuard::IdentityGuard(Reactor& reactor, EventLog& log, const Master& master)
    : reactor_(reactor), log_(log), master_(master) {}

// Resets the claims if the master has a new epoch. A clone that was refused before must wait as
// long as the master waits before it marks a silent agent unreachable.
void IdentityGuard::reset_if_new_epoch() {
  if (claims_ && epoch_ == master_.epoch()) return;
  epoch_ = master_.epoch();
  const MasterOptions& options = master_.options();
  claims_.emplace(options.agent_ping_interval * std::int64_t{options.agent_pings_missed_max});
  sessions_.clear();
}

void IdentityGuard::forget_ended() {
  if (sessions_.size() < 2 * master_.registry().agents().size() + kEndedIdentitiesMax) return;
  std::erase_if(sessions_, [this](const auto& one) {
    if (!one.second.expired()) return false;
    claims_->forget(one.first);
    return true;
  });
}

std::shared_ptr<PeerSession> IdentityGuard::session_of(const std::string& identity) {
  auto session = sessions_[identity].lock();
  return session && session->is_open() ? session : nullptr;
}

void IdentityGuard::check(Claim claim, std::shared_ptr<HttpExchange> exchange,
                          std::function<void()> admitted) {
  reset_if_new_epoch();
  forget_ended();
  claim.since = reactor_.clock().now();
  decide(claim, exchange, admitted);
}

bool IdentityGuard::admits_now(Claim claim) {
  reset_if_new_epoch();
  forget_ended();
  claim.since = reactor_.clock().now();
  return !session_of(claim.identity) || judge(claim) == IdentityClaims::Verdict::Admit;
}

IdentityClaims::Verdict IdentityGuard::judge(const Claim& claim) {
  const Time now = reactor_.clock().now();
  const auto holder = session_of(claim.identity);
  const IdentityClaims::Verdict verdict = claims_->decide(claim, holder != nullptr, now);
  if (verdict == IdentityClaims::Verdict::Ping) {
    holder->challenge(
        [this, identity = claim.identity, now] { claims_->record_answer(identity, now); });
  }
  return verdict;
}

void IdentityGuard::decide(const Claim& claim, const std::shared_ptr<HttpExchange>& exchange,
                           const std::function<void()>& admitted) {
  using Verdict = IdentityClaims::Verdict;
  if (!master_.leading() || epoch_ != master_.epoch())
    return exchange->answer(refused(503, "This master is not the leader"));
  const Verdict verdict = judge(claim);
  if (verdict == Verdict::Admit) return admitted();
  if (verdict == Verdict::Refuse) {
    log_.write(LogLevel::Warning, "copy_refused",
               {{"identity", claim.identity}, {"address", services::ip_text(claim.address)}});
    return exchange->answer(refused(
        kCopyStatus, "Another machine runs as " + claim.identity + ", so this one is a copy"));
  }
  if (reactor_.clock().now() - claim.since >= kClaimWaitMax || exchange->disconnected()) {
    return exchange->answer(
        refused(503, "The leader is waiting for the machine that last ran as " + claim.identity));
  }
  reactor_.after(kClaimPoll, [=, this] { decide(claim, exchange, admitted); });
}

void IdentityGuard::hold(const Claim& claim, const std::shared_ptr<PeerSession>& session) {
  reset_if_new_epoch();
  const auto earlier = session_of(claim.identity);
  if (earlier == session) return;
  sessions_[claim.identity] = session;
  claims_->hold(claim);
  if (claim.doubt == IdentityClaims::Doubt::RefusedBefore) {
    log_.write(LogLevel::Warning, "copy_took_over",
               {{"identity", claim.identity}, {"address", services::ip_text(claim.address)}});
  }
  if (earlier) earlier->abort();
}

}  // namespace meseta
