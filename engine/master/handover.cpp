#include "engine/master/handover.hpp"

#include <algorithm>

namespace meseta {

namespace {

int fitness_rank(const MasterFitness& master) {
  return (master.can_write ? 2 : 0) + (master.certificate_expired ? 0 : 1);
}

}  // namespace

void Handover::elected(Time now) {
  elected_at_ = now;
  rival_since_.reset();
}

std::optional<Handover::Reason> Handover::decide(const MasterFitness& leader,
                                                 std::uint32_t agents_known,
                                                 std::span<const MasterFitness> standbys,
                                                 Time now) {
  std::uint64_t asking = 0;
  for (const MasterFitness& standby : standbys) {
    if (!standby.can_write) continue;
    if (!leader.can_write) return Reason::CannotWrite;
    if (fitness_rank(standby) > fitness_rank(leader)) return Reason::CertificateEnded;
    if (fitness_rank(standby) < fitness_rank(leader)) continue;
    asking = std::max<std::uint64_t>(asking, standby.agents);
  }
  if (asking <= leader.agents || 2 * (asking + leader.agents) <= agents_known) {
    rival_since_.reset();
    if (leader.agents > agents_known / 2) wait_timeouts_ = 1;
    return std::nullopt;
  }
  // Restart the wait whenever the leader reaches more agents, so that it does not resign while
  // agents are still reregistering.
  if (!rival_since_ || leader.agents > reached_) {
    rival_since_ = now;
    reached_ = leader.agents;
  }
  if (now < *rival_since_ + timeout_ / 4 || now < elected_at_ + timeout_ * wait_timeouts_) {
    return std::nullopt;
  }
  wait_timeouts_ = std::min(wait_timeouts_ * 2, kWaitTimeoutsMax);
  return Reason::AgentsLost;
}

bool Handover::should_defer(const MasterFitness& own, std::span<const MasterFitness> others) {
  return std::any_of(others.begin(), others.end(), [&](const MasterFitness& other) {
    if (fitness_rank(other) != fitness_rank(own)) return fitness_rank(other) > fitness_rank(own);
    return other.agents > 2 * std::uint64_t{own.agents};
  });
}

std::string_view describe(Handover::Reason reason) {
  if (reason == Handover::Reason::CannotWrite) return "it cannot write to the store";
  if (reason == Handover::Reason::CertificateEnded) return "its certificate has expired";
  return "it has lost most agents, and a standby reaches them";
}

}  // namespace meseta
