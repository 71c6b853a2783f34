#include "backends/sim/sim_handover.hpp"

#include <utility>

#include "backends/sim/checkers/liveness.hpp"
#include "backends/sim/world.hpp"
#include "engine/base/probe.hpp"
#include "model/scenario/leadership.hpp"

namespace meseta {

SimHandover::SimHandover(const World& world, Agenda& agenda, SimElection& election,
                         const Links& links, const Troubles& troubles,
                         std::function<void()> after_round)
    : world_(world),
      agenda_(agenda),
      doer_(agenda.enroll(*this)),
      election_(election),
      links_(links),
      troubles_(troubles),
      after_round_(std::move(after_round)),
      masters_(world.cast().count(Boot::Role::Master)),
      agents_(world.cast().count(Boot::Role::Agent)),
      settles_within_(liveness_bound(world.scenario())),
      changed_(world.now()) {
  election.defer_if([this](Place master) { return defers(master); });
  agenda_.add(doer_, world.now(), 0);
}

void SimHandover::resume() {
  changed_ = world_.now();
  if (std::exchange(idle_, false)) agenda_.add(doer_, changed_, 0);
}

MasterFitness SimHandover::report_of(Place master) const {
  MasterFitness report{.can_write = !troubles_.at(master, Trouble::RefuseWrites) &&
                                    !troubles_.at(master, Trouble::FullDisk),
                       .certificate_expired = troubles_.at(master, Trouble::CertificateEnds)};
  if (report.certificate_expired || troubles_.at(master, Trouble::RefuseSessions)) return report;
  for (std::uint32_t i = 0; i < agents_; ++i) {
    const Agent* const agent = world_.agent(i);
    if (agent == nullptr || agent->registered()) continue;
    const Place place{masters_ + i};
    if (troubles_.at(place, Trouble::Pause) || troubles_.at(place, Trouble::RefuseSessions))
      continue;
    report.agents += links_.passes(place, master) && links_.passes(master, place);
  }
  return report;
}

std::vector<MasterFitness> SimHandover::peer_reports(Place master) const {
  std::vector<MasterFitness> reports;
  for (std::uint32_t i = 0; i < masters_; ++i) {
    if (i == master.value || world_.master(i) == nullptr || !election_.reaches_quorum({i}))
      continue;
    reports.push_back(report_of({i}));
  }
  return reports;
}

bool SimHandover::defers(Place master) const {
  if (!Handover::should_defer(report_of(master), peer_reports(master))) return false;
  PROBE("election: a standby lets a better one go first");
  return true;
}

void SimHandover::check_leader(Time now) {
  const Master* const leader = world_.leader();
  if (leader == nullptr || !leader->leading() || leader->epoch() != election_.epoch()) return;
  Place place{0};
  while (world_.master(place.value) != leader) ++place.value;
  if (!election_.reaches_quorum(place)) return;
  Term& term = terms_.try_emplace(election_.leader(), Term{Handover(kSimulatedSessionTimeout), {}})
                   .first->second;
  if (std::exchange(term.epoch, leader->epoch()) != leader->epoch()) term.handover.elected(now);
  MasterFitness own = report_of(place);
  own.agents = leader->agents_reached();
  const auto reason = term.handover.decide(own, leader->agents_known(), peer_reports(place), now);
  if (!reason) return;
  using Reason = Handover::Reason;
  if (reason == Reason::CannotWrite) PROBE("election: a leader that cannot write hands over");
  if (reason == Reason::CertificateEnded)
    PROBE("election: a leader without a certificate hands over");
  if (reason == Reason::AgentsLost) PROBE("election: a leader without agents hands over");
  election_.step_down(election_.leader());
}

void SimHandover::due(std::uint64_t, std::uint32_t, Time now) {
  check_leader(now);
  if (after_round_) after_round_();
  // The rounds stop once the cluster has had time to settle after the last fault, because a run
  // without a duration can end only when nothing is left to wait for.
  if (world_.faults().pending() > 0) changed_ = now;
  idle_ = now >= changed_ + settles_within_;
  if (!idle_) agenda_.add(doer_, now + kSimulatedSessionTimeout / 5, 0);
}

}  // namespace meseta
