// Compares the allocator's offer diagnosis with the oracle's.
#include <rapidcheck.h>

#include <algorithm>
#include <array>
#include <tuple>
#include <utility>

#include "tests/builders/resources.hpp"
#include "tests/engine/allocator/allocator_pair.hpp"
#include "tests/engine/allocator/draws.hpp"
#include "tests/oracles/offer_diagnosis_oracle.hpp"

namespace meseta {

using oracles::OfferDiagnosisOracle;
using oracles::OracleClient;

namespace {

constexpr std::array<const char*, 6> kDemands{"",        "",           "cpus:1.5",
                                              "mem:300", "licences:2", "cpus:3;mem:2000"};

// A class of agents in the oracle. Its example is the earliest agent, then the first by id.
struct Counted {
  std::uint32_t agents = 0;
  std::optional<AgentId> example;
  OfferDiagnosisOracle::Found found;
};

std::map<std::pair<OfferObstacle, std::string>, Counted> count(OfferDiagnosisOracle& oracle,
                                                               const OracleClient& client,
                                                               const Quantities& demand) {
  std::map<std::pair<OfferObstacle, std::string>, Counted> classes;
  for (const AgentId agent : oracle.agents()) {
    const OfferDiagnosisOracle::Found found = oracle.why(client, agent, demand);
    const bool offered = found.kind >= OfferObstacle::Waits;
    if (demand.empty()) RC_ASSERT(offered == oracle.would_be_offered(client, agent));
    if (offered) RC_ASSERT(found.when.has_value());
    Counted& counted = classes[{found.kind, oracle.class_of(agent)}];
    ++counted.agents;
    if (counted.example && !(found.when < counted.found.when)) continue;
    counted.example = agent;
    counted.found = found;
  }
  return classes;
}

void check_class(const SimilarAgents& of, const Counted& counted, OfferDiagnosisOracle& oracle,
                 const OracleClient& client) {
  const ObstacleDetails& said = of.obstacle;
  RC_ASSERT(of.agents == counted.agents);
  RC_ASSERT(of.example == *counted.example);
  RC_ASSERT(of.total == oracle.total(of.example));
  RC_ASSERT(said.when == counted.found.when);
  RC_ASSERT(said.lacking == counted.found.lacking);
  if (said.kind == OfferObstacle::OthersFirst) {
    RC_ASSERT(counted.found.first == OracleClient(said.first, said.first_role.str()));
  }
  const bool bound = said.kind == OfferObstacle::Limit || said.kind == OfferObstacle::Headroom;
  RC_ASSERT(bound == !said.bounds.empty());
  for (const RoleAmount& one : said.bounds) RC_ASSERT(oracle.binds(one, said.kind, client));
  RC_ASSERT((said.kind == OfferObstacle::Unusable) == !said.needed.empty());
}

void check_reasons(const ClientDiagnosis& said, OfferDiagnosisOracle& oracle,
                   const OracleClient& client, const Quantities& demand) {
  auto counted = count(oracle, client, demand);
  OfferObstacle last = OfferObstacle::NotConnected;
  for (const ObstacleSummary& reason : said.reasons) {
    RC_ASSERT(last < reason.kind);
    last = reason.kind;
    std::uint32_t agents = 0;
    RC_ASSERT(reason.classes_left == 0U);
    for (const SimilarAgents& of : reason.classes) {
      RC_ASSERT(of.obstacle.kind == reason.kind);
      const auto found = counted.find({reason.kind, oracle.class_of(of.example)});
      RC_ASSERT(found != counted.end());
      check_class(of, found->second, oracle, client);
      agents += of.agents;
      counted.erase(found);
    }
    RC_ASSERT(agents == reason.agents);
  }
  RC_ASSERT(counted.empty());
  std::optional<Time> next;
  for (const AgentId agent : oracle.agents()) {
    const std::optional<Time> one = oracle.next(client, agent, demand);
    if (one && !oracle.paused()) next = std::min(next.value_or(*one), *one);
  }
  RC_ASSERT(said.next == next);
}

void check_steps(const AllocatorBooks& allocator, const OfferDiagnosisQuery& query, Time now,
                 std::size_t agents, const OfferDiagnosis& whole) {
  DiagnosisProgress progress;
  for (; agents > 2; agents -= 2) RC_ASSERT(!*allocator.diagnose_step(query, now, 2, progress));
  std::optional<OfferDiagnosis> last = *allocator.diagnose_step(query, now, 2, progress);
  RC_ASSERT(last.has_value());
  last->clients.front().blocked = whole.clients.front().blocked;
  RC_ASSERT(lines(*last, now, {}) == lines(whole, now, {}));
}

}  // namespace

void AllocatorPair::check_client(OfferDiagnosisOracle& oracle, const OracleClient& client,
                                 const Quantities& demand) const {
  const OfferDiagnosisQuery query{.framework = client.first,
                                  .role = Text(client.second),
                                  .demand = demand,
                                  .classes_max = OfferDiagnosisQuery::kListedMax};
  const auto answer = allocator_.diagnose(query, now_);
  RC_ASSERT(answer.has_value());
  RC_ASSERT(answer->clients.size() == 1U);
  const ClientDiagnosis& said = answer->clients.front();
  RC_ASSERT(said.own == oracle.own(client));
  if (!said.own.empty()) {
    RC_ASSERT(said.reasons.empty() && !said.next);
    return;
  }
  RC_ASSERT(said.paused == oracle.paused());
  RC_ASSERT(said.blocked == oracle.blocked(client));
  RC_ASSERT(!said.at_limit.empty() == oracle.at_limit(client, demand));
  for (const RoleAmount& one : said.at_limit) {
    RC_ASSERT(oracle.binds(one, OfferObstacle::Limit, client));
  }
  check_reasons(said, oracle, client, demand);
  check_steps(allocator_, query, now_, oracle.agents().size(), *answer);
  if (said.next) RC_ASSERT(allocator_.next_run(now_).value_or(kTimeMax) <= *said.next);
}

void AllocatorPair::check_diagnosis(std::uint32_t framework, std::uint32_t demand) const {
  const auto found = frameworks_.find({1, framework % 14 + 1});
  if (found == frameworks_.end()) return;
  const std::string wanted = pick(kDemands, demand);
  OfferDiagnosisOracle oracle(oracle_, now_);
  for (const std::string& role : found->second) {
    check_client(oracle, {found->first, role}, wanted.empty() ? Quantities{} : quantities(wanted));
  }
}

}  // namespace meseta
