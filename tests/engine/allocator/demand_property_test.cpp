#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <array>

#include "engine/base/choices.hpp"
#include "tests/builders/allocation.hpp"
#include "tests/builders/constraints.hpp"
#include "tests/builders/demand.hpp"
#include "tests/fakes/glob_matchers.hpp"
#include "tests/oracles/demand_oracle.hpp"

namespace meseta::demand_property_test {
namespace {

constexpr Site kSite("test.demand");
constexpr std::uint32_t kFrameworks = 4;  // The first always has a demand, and may have a limit.
constexpr std::array kMachines{"cpus:4;mem:1024",
                               "cpus:16;mem:512",
                               "cpus:8;mem:4096;gpus:2",
                               "cpus:2;mem:2048;ports:[100-103]",
                               "cpus:3;mem:1024;cpus(r0):2",
                               "cpus:1;mem:256;mem(r1):512"};

// An allocator and the oracle, with the same random history.
class History {
 public:
  explicit History(std::uint64_t seed) : choices_(seed), agents_max_(draw(4) == 0 ? 60 : 6) {
    for (std::uint32_t n = 0; n < kFrameworks; ++n) {
      const std::string role = "r" + std::to_string(n);
      cluster_.framework(n, {role});
      oracle_.frameworks.push_back({.demand = demand_for({}, role)});
      if (n != 1) ask(n);
    }
    if (draw(3) > 0) return;
    oracle_.frameworks[0].cpus_max = Quantity::whole(7);
    const QuotaConfig limit{.role = Text("r0"), .limits = {{KnownName::Cpus, Quantity::whole(7)}}};
    RC_ASSERT(allocator_.set_quotas({limit}, true, cluster_.now).has_value());
  }

  void step() {
    const std::uint32_t verb = draw(16);
    if (verb < 3) ask(draw(kFrameworks));
    if (verb >= 3 && verb < 8) answer();
    if (verb >= 8 && verb < 10) end_task();
    if (verb >= 10 && verb < 12) change_agent(draw(agents_max_));
    if (verb == 12) suppress_or_revive(draw(kFrameworks));
    if (verb > 12) wait(milliseconds(draw(3) == 0 ? 1500 : draw(20)));
  }

  // Runs that are not due must not be needed at the next instant of the grid.
  void wait(Duration span) {
    const Time until = cluster_.now + span;
    for (int runs = 0;; ++runs) {
      RC_ASSERT(runs < 1000);
      const Time grid{(cluster_.now.ns / seconds(1).ns + 1) * seconds(1).ns};
      const Time due = allocator_.next_run(cluster_.now).value_or(kTimeMax);
      if (grid <= until && grid < due)
        RC_ASSERT(!oracle_.unserved(cluster_.now = grid).has_value());
      if (std::min(grid, due) > until) break;
      if (due <= grid) run(due);
    }
    cluster_.now = until;
  }

 private:
  std::uint32_t draw(std::size_t bound) {
    return static_cast<std::uint32_t>(choices_.below(bound, kSite, 0, ++draws_));
  }

  void run(Time now) {
    cluster_.now = now;
    std::vector<Grant> grants;
    allocator_.run(now, grants);
    for (const Grant& grant : grants) {
      RC_ASSERT(oracle_.judge(grant, now) == "");
      offers_.push_back(grant);
    }
    RC_ASSERT(!oracle_.unserved(now).has_value());
    for (std::uint32_t n = 0; n < kFrameworks; ++n) {  // It must find no agent either.
      if (oracle_.frameworks[n].demand.shapes.empty() || draw(8) > 0) continue;
      const auto why = allocator_.diagnose({.framework = Allocation::framework_id(n)}, now);
      for (const ObstacleSummary& reason : why->clients.at(0).reasons) {
        RC_ASSERT(reason.kind < OfferObstacle::Waits);
      }
    }
  }

  void ask(std::uint32_t n) {
    const std::array shapes{copies(draw(9), "cpus:0.5;mem:100"),
                            copies(draw(4), "cpus:3;mem:300"),
                            copies(draw(5), "cpus:1;gpus:0.4"),
                            copies(draw(2), "cpus:1;gpus:2"),
                            copies(draw(4), "cpus:0.25", {.ports = 2}),
                            copies(draw(4), "cpus:1", {.constraints = {{{equals("rack", "1")}}}})};
    RoleDemand& demand = oracle_.frameworks[n].demand;
    demand.shapes.clear();
    const std::uint32_t first = draw(shapes.size());
    for (std::uint32_t i = 0, count = n == 0 ? 1 + draw(3) : draw(4); i < count; ++i) {
      demand.shapes.push_back(shapes[(first + i) % shapes.size()]);
    }
    demand.placement = draw(3) == 0 ? PreferredPlacement::Spread : PreferredPlacement::Pack;
    demand.offer_copies_max = draw(4) == 0 ? 2 : 1000;
    RC_ASSERT(allocator_.set_demand(Allocation::framework_id(n), demand, matchers_).has_value());
  }

  void answer() {
    if (offers_.empty()) return;
    std::swap(offers_[draw(offers_.size())], offers_.back());
    const Grant offer = offers_.back();
    offers_.pop_back();
    auto& framework = oracle_.frameworks[offer.framework.number];
    const bool launches = draw(2) == 0;
    if (offer.copies > 0) {
      const std::uint32_t launched = launches ? 1 + draw(offer.copies) : 0;
      allocator_.settle(offer.framework, offer.role, {offer.shape, offer.copies, launched});
      framework.offered[offer.shape] -= offer.copies;
      for (CountedShape& one : framework.demand.shapes) {
        if (one.shape->name == offer.shape) one.count -= std::min(one.count, launched);
      }
    }
    if (launches) {
      allocator_.launch(offer.framework, offer.role, offer.agent, offer.resources);
      return tasks_.push_back(offer);
    }
    const Duration span = seconds(1 + draw(4));
    allocator_.decline(offer.framework, offer.role, offer.agent, offer.resources, cluster_.now,
                       span);
    framework.filters.push_back({offer.agent.number, offer.resources, cluster_.now + span});
    oracle_.give_back(offer);
  }

  void end_task() {
    if (tasks_.empty()) return;
    std::swap(tasks_[draw(tasks_.size())], tasks_.back());
    const Grant& task = tasks_.back();
    allocator_.release(task.framework, task.role, task.agent, task.resources, cluster_.now);
    oracle_.give_back(task);
    tasks_.pop_back();
  }

  void change_agent(std::uint32_t n) {
    const AgentId id = Allocation::agent_id(n);
    const auto [at, fresh] = oracle_.agents.try_emplace(n);
    auto& agent = at->second;
    if (fresh) {
      agent.total = agent.free = agent_resources(kMachines[draw(kMachines.size())]);
      agent.rack = draw(2) == 0 ? "1" : "x";
      AgentFacts known;
      known.attributes.list.push_back({.name = Text("rack"), .text = Text(agent.rack)});
      allocator_.add_agent(id, agent.total, cluster_.now, known);
    } else if (agent.free == agent.total && draw(2) == 0) {
      allocator_.remove_agent(id, cluster_.now);
      oracle_.agents.erase(at);
      for (auto& framework : oracle_.frameworks) {
        std::erase_if(framework.filters, [&](const auto& filter) { return filter.agent == n; });
      }
    } else {
      agent.active = draw(3) > 0;
      agent.active ? allocator_.activate_agent(id, cluster_.now) : allocator_.deactivate_agent(id);
    }
  }

  void suppress_or_revive(std::uint32_t n) {
    auto& framework = oracle_.frameworks[n];
    framework.suppressed = draw(3) == 0;
    if (framework.suppressed) return cluster_.suppress(n);
    cluster_.revive(n);
    framework.filters.clear();
  }

  Choices choices_;
  std::uint64_t draws_ = 0;
  std::uint32_t agents_max_;
  Allocation cluster_{{.smallest_offers = {}}};
  Allocator& allocator_ = cluster_.allocator;
  oracles::DemandOracle oracle_;
  GlobMatchers matchers_;
  std::vector<Grant> offers_;
  std::vector<Grant> tasks_;
};

RC_GTEST_PROP(Demands, AreServedAsTheOracleHasIt, (std::uint64_t seed)) {
  History history(seed);
  for (int i = 0; i < 400; ++i) history.step();
  history.wait(seconds(6));
}

}  // namespace
}  // namespace meseta::demand_property_test
