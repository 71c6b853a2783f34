#include "backends/sim/checkers/leadership_checker.hpp"

#include <algorithm>
#include <string>

#include "backends/sim/world.hpp"
#include "engine/master/handover.hpp"
#include "model/scenario/leadership.hpp"

namespace meseta {

namespace {

// Returns true for the faults under which a master either works normally or clearly does not work,
// instead of being slow or erratic.
bool is_plain_fault(const FaultKind& fault) {
  return fault.of == FaultKind::Of::Processes || fault.of == FaultKind::Of::Leadership ||
         (fault.kind >= Trouble::CutOff && fault.kind <= Trouble::CutFromQuorum) ||
         fault.kind == Trouble::FullDisk;
}

}  // namespace

LeadershipChecker::LeadershipChecker(const World& world, const Links& links,
                                     const Troubles& troubles)
    : world_(world),
      links_(links),
      troubles_(troubles),
      masters_(world.cast().count(Boot::Role::Master)) {
  for (std::uint32_t i = 0; i < world.cast().count(Boot::Role::Agent); ++i) {
    agents_[world.cast().agent(i)->hostname] = i;
  }
}

EventFilter LeadershipChecker::watched() const {
  return EventFilter::heard<Elected, PeerSilent, PeerBack, RegisterAgent>();
}

void LeadershipChecker::handled(const Handled& what, std::span<const Want>, Time now) {
  const Body& body = what.event.body;
  if (body.is<Elected>() && body.as<Elected>().epoch > epoch_) {
    epoch_ = body.as<Elected>().epoch;
    elected_at_ = now;
  }
  if (body.is<PeerSilent>()) silent_.insert({what.target, body.as<PeerSilent>().peer});
  if (body.is<PeerBack>()) silent_.erase({what.target, body.as<PeerBack>().peer});
  if (body.is<RegisterAgent>() && silent_.contains({what.target, what.event.from})) {
    unpinged_.insert(what.event.from);
  }
}

bool LeadershipChecker::linked(Place one, Place other) const {
  return links_.passes(one, other) && links_.passes(other, one);
}

void LeadershipChecker::begin_calm() {
  began_ = served_at_ = world_.now();
  first_epoch_ = epoch_;
  rules_apply_ = true;
  has_healthy_master_ = false;
  healthy_agents_.clear();
  for (std::uint32_t i = 0; i < masters_ + agents_.size(); ++i) {
    bool sound = linked({i}, kQuorum);
    for (const FaultKind& fault : fault_kinds()) {
      if (!troubles_.at({i}, fault.kind)) continue;
      sound = false;
      if (i < masters_ && !is_plain_fault(fault)) rules_apply_ = false;
    }
    if (sound && i < masters_) has_healthy_master_ = true;
    if (sound && i >= masters_) healthy_agents_.push_back(i - masters_);
  }
}

void LeadershipChecker::fail(const std::string& what) {
  violated(world_.now(), {}, "leadership: " + what);
  rules_apply_ = false;
}

void LeadershipChecker::check() {
  const Master* leader = world_.leader();
  Place place;
  std::uint64_t resignations = 0;
  for (std::uint32_t i = 0; i < masters_; ++i) {
    const Master* const master = world_.master(i);
    if (master == nullptr) continue;
    if (master == leader) place = {i};
    resignations += master->stats().recoveries_given_up;
  }
  if (faults_pending_ != world_.faults().pending() || resignations_ != resignations) begin_calm();
  faults_pending_ = world_.faults().pending();
  resignations_ = resignations;
  if (!rules_apply_) return;
  if (leader != nullptr && (!leader->leading() || troubles_.at(place, Trouble::Pause)))
    leader = nullptr;
  if (has_healthy_master_) check_availability(leader, place);
  if (leader != nullptr) check_marking(*leader, place);
}

void LeadershipChecker::check_availability(const Master* leader, Place place) {
  // The leader can know more agents than there are computers, because a computer that has lost its
  // disk appears as two agents for a while.
  const std::size_t known = leader == nullptr ? 0 : leader->agents_known();
  if (2 * healthy_agents_.size() <= std::max(known, agents_.size())) {
    served_at_ = world_.now();
    first_epoch_ = epoch_;
    return;
  }
  if (epoch_.value > first_epoch_.value + masters_ + 2) {
    return fail("the leader keeps changing, although the faults have not changed");
  }
  if (leader != nullptr && linked(place, kQuorum) && !troubles_.at(place, Trouble::RefuseWrites) &&
      !troubles_.at(place, Trouble::FullDisk) && !troubles_.at(place, Trouble::CertificateEnds)) {
    std::size_t served = 0;
    for (const std::uint32_t i : healthy_agents_) {
      const Agent* const agent = world_.agent(i);
      const Slot slot =
          agent == nullptr || !agent->registered() ? kNoSlot : leader->agents().find(agent->id());
      served += slot != kNoSlot && leader->agents()[slot].state == AgentState::Registered;
    }
    if (2 * served >= healthy_agents_.size()) served_at_ = world_.now();
  }
  // Each earlier election may have doubled the time for which a leader waits for agents.
  const std::uint32_t timeouts =
      std::min(Handover::kWaitTimeoutsMax, 1U << std::min(first_epoch_.value, 31U));
  const Duration bound = kSimulatedSessionTimeout * (timeouts + 3) +
                         AgentOptions{}.registration_backoff_max * 2 +
                         world_.scenario().network.break_detected_within;
  if (world_.now() > served_at_ + bound) {
    fail("a master can reach the store and most agents, but scheduling has not resumed");
  }
}

void LeadershipChecker::check_marking(const Master& leader, Place place) {
  const PolicySpec& policy = world_.scenario().policy;
  const NetworkSpec& network = world_.scenario().network;
  const Duration passed = world_.now() - std::max(began_, elected_at_);
  const Duration excused = kSimulatedSessionTimeout + network.break_detected_within + seconds(1) +
                           passed / 1'000'000 * network.clock_drift_ppm_max;
  const Duration silence = policy.agent_ping_timeout * (policy.max_agent_ping_timeouts + 1);
  // A registry write from before the calm can be delayed by a slow disk, and the agent's
  // reregistration timeout begins only after that write.
  const Duration absence =
      policy.agent_reregister_timeout + Duration{2 * fault_kind(Trouble::SlowDisk).size_max};
  if (passed <= std::min(silence, absence) + excused) return;
  for (const Slot slot : leader.agents().ordered()) {
    const AgentRecord& agent = leader.agents()[slot];
    const bool kept = agent.state == AgentState::Registered ||
                      agent.state == AgentState::Disconnected || agent.state == AgentState::Awaited;
    // An agent that the leader already considers lost is waiting for agent_removal_interval, so it
    // is skipped too.
    if (!kept || agent.lost != 0) continue;
    const std::uint32_t index = agents_.at(agent.info->hostname);
    if (world_.agent(index) != nullptr && linked(place, {masters_ + index})) continue;
    const bool pinged = agent.watched && !unpinged_.contains(agent.node);
    if (passed <= (pinged ? silence : absence) + excused) continue;
    return fail("agent " + agent.info->hostname.str() + " is gone, but not marked unreachable");
  }
}

}  // namespace meseta
