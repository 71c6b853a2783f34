#include "planning/run/withheld_watch.hpp"

#include "engine/allocator/allocator.hpp"
#include "model/workload/runner.hpp"

namespace meseta::planning {

namespace {

// The allocator is queried for a time this far in the future, when all filters from declined offers
// have expired.
constexpr Duration kRefusalsMax = days(366);

}  // namespace

std::optional<Obstacle> withheld(const Allocator& allocator, FrameworkId framework,
                                 const Demand& demand, Time now) {
  OfferDiagnosisQuery query{.framework = framework, .role = {}, .agent = {}, .clients_max = 1};
  query.demand = demand.resources.scalars();
  const auto answer = allocator.diagnose(query, now + kRefusalsMax);
  if (!answer || answer->clients.empty()) return std::nullopt;
  const ClientDiagnosis& client = answer->clients.front();
  if (!client.at_limit.empty()) return Obstacle::QuotaLimit;
  for (const ObstacleSummary& reason : client.reasons) {
    if (reason.kind == OfferObstacle::Limit) return Obstacle::QuotaLimit;
    if (reason.kind == OfferObstacle::MaxOffer) return Obstacle::MaxOffer;
    if (reason.kind == OfferObstacle::Headroom) return Obstacle::QuotaGuarantee;
  }
  return std::nullopt;
}

void WithheldWatch::look(const Sight& sight) {
  const Master* const leader = world_.leader();
  if (leader == nullptr || leader->allocator() == nullptr) return;
  const auto frameworks = static_cast<std::uint32_t>(sight.frameworks.size());
  std::uint32_t asked = 0;
  for (std::uint32_t i = 0; i < frameworks && asked < kQuestionsMax; ++i) {
    const std::uint32_t framework = next_++ % frameworks;
    const auto* const runner = dynamic_cast<const Runner*>(world_.policy(framework));
    if (runner == nullptr || sight.frameworks[framework].counts.pending == 0) continue;
    for (const std::uint32_t demand : runner->reasons().waiting(kQuestionsMax - asked)) {
      ++asked;
      const FrameworkId id = world_.framework_id(framework);
      tally_.withhold(framework, demand,
                      withheld(*leader->allocator(), id, runner->demands()[demand], sight.now));
    }
  }
}

}  // namespace meseta::planning
