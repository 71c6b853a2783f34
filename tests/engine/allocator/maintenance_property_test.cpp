// Compares the allocator's inverse offers with a simple model.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <array>
#include <optional>
#include <ostream>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "engine/allocator/allocator.hpp"
#include "tests/builders/resources.hpp"
#include "tests/oracles/inverse_oracle.hpp"

namespace meseta::maintenance_property_test {
namespace {

using oracles::InverseOracle;
using Pair = InverseOracle::Pair;

constexpr std::array<std::int64_t, 7> kRefuseMs{-1000, 0, 100, 1500, 5000, 20'000, 100'000'000};
constexpr std::array<std::int64_t, 6> kStepsMs{0, 1, 350, 1000, 2750, 6000};
const Text kRole("*");

struct Step {
  std::uint32_t verb = 0;
  std::uint32_t a = 0;
  std::uint32_t b = 0;
  std::uint32_t c = 0;
};

std::ostream& operator<<(std::ostream& out, const Step& step) {
  return out << "{" << step.verb << ", " << step.a << ", " << step.b << ", " << step.c << "}";
}

template <class Table>
auto pick(const Table& table, std::uint32_t n) {
  return table[n % table.size()];
}

// Both, and what their owner knows.
class Cluster {
 public:
  Cluster(const char* policy, std::optional<Duration> batch)
      : allocator_({.policy = Text(policy), .batch = batch}), oracle_(seconds(1), batch) {}

  void apply(const Step& step) {
    const AgentId agent{1, step.a % 3 + 1};
    const FrameworkId framework{1, step.b % 4 + 1};
    if (step.verb < 3) return add_agent(agent);
    if (step.verb < 4) return remove_agent(agent);
    if (step.verb < 6) return switch_agent(agent, step.c % 2 == 0);
    if (step.verb < 9) return add_framework(framework, step.c % 3 > 0);
    if (step.verb < 10) return remove_framework(framework);
    if (step.verb < 13) return switch_framework(framework, step.c % 2 == 0);
    if (step.verb < 14) return revive(framework, step.c % 2 == 0);
    if (step.verb < 18) return begin_maintenance(agent);
    if (step.verb < 19) return end_maintenance(agent);
    if (step.verb < 24) return occupy({agent, framework}, step.c);
    if (step.verb < 27) return launch(step.a);
    if (step.verb < 31) return release(step.a);
    if (step.verb < 37) return answer(step.a, step.b);
    if (step.verb < 38) return run();
    advance(milliseconds(pick(kStepsMs, step.a)));
  }

  // If no framework wants offers, runs are due only for inverse offers.
  void check() const {
    const std::optional<Time> due = allocator_.next_run(now_);
    const std::optional<Time> expected = oracle_.next(now_);
    if (wanting_.empty()) RC_ASSERT(due == expected);
    if (expected) RC_ASSERT(due && *due <= *expected);
  }

  void advance(Duration by) {
    const Time target = now_ + by;
    while (const std::optional<Time> due = allocator_.next_run(now_)) {
      if (*due > target) break;
      now_ = *due;
      run();
    }
    now_ = target;
  }

 private:
  using Held = std::pair<Pair, Resources>;

  [[nodiscard]] bool knows(AgentId id) const { return agents_.count(id) > 0; }
  [[nodiscard]] bool knows(FrameworkId id) const { return frameworks_.count(id) > 0; }

  void run() {
    std::vector<Grant> offers;
    allocator_.run(now_, offers);
    for (const Grant& grant : offers) {
      offered_.push_back({{grant.agent, grant.framework}, grant.resources});
    }
    std::vector<InverseGrant> asked;
    allocator_.run_inverse(now_, asked);
    const std::vector<Pair> expected = oracle_.run(now_);
    RC_ASSERT(asked.size() == expected.size());
    for (std::size_t i = 0; i < asked.size(); ++i) {
      RC_ASSERT((Pair{asked[i].agent, asked[i].framework}) == expected[i]);
    }
  }

  void add_agent(AgentId id) {
    if (!agents_.insert(id).second) return;
    allocator_.add_agent(id, resources("cpus:8;mem:8192"), now_);
    oracle_.set_agent(id, true);
  }
  template <class Which>
  void empty(Which which) {
    while (true) {
      const auto held =
          std::find_if(used_.begin(), used_.end(), [&](const Held& h) { return which(h.first); });
      if (held == used_.end()) break;
      release(static_cast<std::uint32_t>(held - used_.begin()));
    }
    std::erase_if(offered_, [&](const Held& offer) {
      if (!which(offer.first)) return false;
      allocator_.rescind(offer.first.second, kRole, offer.first.first, offer.second, now_);
      return true;
    });
  }
  void remove_agent(AgentId id) {
    if (agents_.erase(id) == 0) return;
    empty([&](const Pair& pair) { return pair.first == id; });
    allocator_.remove_agent(id, now_);
    oracle_.remove_agent(id);
  }
  void switch_agent(AgentId id, bool active) {
    if (!knows(id)) return;
    active ? allocator_.activate_agent(id, now_) : allocator_.deactivate_agent(id);
    oracle_.set_agent(id, active);
  }

  // Or it subscribes again while it is connected.
  void add_framework(FrameworkId id, bool suppressed) {
    Allocator::Subscription terms{.framework = id, .name = Text("f"), .roles = {}};
    terms.roles = one_;
    if (suppressed) terms.suppressed = one_;
    const bool fresh = frameworks_.insert(id).second;
    fresh ? allocator_.add_framework(terms) : allocator_.update_framework(terms);
    oracle_.set_framework(id, true);
    if (!fresh && !suppressed && !wanting_.contains(id)) oracle_.revive(id);
    suppressed ? wanting_.erase(id) : wanting_.insert(id).second;
  }
  void remove_framework(FrameworkId id) {
    if (frameworks_.erase(id) == 0) return;
    empty([&](const Pair& pair) { return pair.second == id; });
    allocator_.remove_framework(id);
    oracle_.remove_framework(id);
    wanting_.erase(id);
  }
  void switch_framework(FrameworkId id, bool active) {
    if (!knows(id)) return;
    active ? allocator_.activate_framework(id) : allocator_.deactivate_framework(id);
    oracle_.set_framework(id, active);
  }
  void revive(FrameworkId id, bool suppressed) {
    if (!knows(id)) return;
    allocator_.revive(id, {});
    oracle_.revive(id);
    wanting_.insert(id);
    if (!suppressed) return;
    allocator_.suppress(id, {});
    wanting_.erase(id);
  }

  void begin_maintenance(AgentId id) {
    if (!knows(id)) return;
    std::vector<AgentUse> uses;
    for (const auto& [pair, part] : used_) {
      if (pair.first == id) uses.push_back({pair.second, part});
    }
    allocator_.begin_maintenance(id, uses);
    oracle_.begin_maintenance(id);
  }
  void end_maintenance(AgentId id) {
    if (!knows(id)) return;
    allocator_.end_maintenance(id);
    oracle_.end_maintenance(id);
  }

  void occupy(const Pair& pair, std::uint32_t n) {
    if (!knows(pair.first) || !knows(pair.second)) return;
    const Resources task = resources(n % 2 == 0 ? "cpus:1;mem:64" : "cpus:2");
    allocator_.occupy(pair.second, kRole, pair.first, task, now_);
    used(pair, task);
  }
  void launch(std::uint32_t n) {
    if (offered_.empty()) return;
    const auto offer = offered_.begin() + n % offered_.size();
    const auto [pair, part] = *offer;
    offered_.erase(offer);
    allocator_.launch(pair.second, kRole, pair.first, part);
    used(pair, part);
  }
  void used(const Pair& pair, const Resources& part) {
    used_.push_back({pair, part});
    oracle_.use(pair, part);
  }
  void release(std::uint32_t n) {
    if (used_.empty()) return;
    const auto held = used_.begin() + n % used_.size();
    const auto [pair, part] = *held;
    used_.erase(held);
    allocator_.release(pair.second, kRole, pair.first, part, now_);
    oracle_.end_use(pair, part);
  }
  void answer(std::uint32_t n, std::uint32_t m) {
    if (oracle_.asked().empty()) return;
    const Pair pair = *std::next(oracle_.asked().begin(), n % oracle_.asked().size());
    std::optional<Duration> refuse = milliseconds(pick(kRefuseMs, m));
    if (m % 5 == 0) refuse.reset();
    allocator_.answer_inverse(pair.second, pair.first, now_, refuse);
    oracle_.answer(pair, now_, refuse);
  }

  const std::vector<Text> one_{kRole};
  Allocator allocator_;
  InverseOracle oracle_;
  Time now_ = Time{} + seconds(1000);
  std::set<AgentId> agents_;
  std::set<FrameworkId> frameworks_;
  std::set<FrameworkId> wanting_;  // Those that can get offers.
  std::vector<Held> offered_;
  std::vector<Held> used_;
};

RC_GTEST_PROP(MaintenanceProperty, WhoIsAskedToLeaveAndWhenIsAsTheOracleHasIt, ()) {
  const auto number = rc::gen::inRange<std::uint32_t>(0, 60);
  const auto steps =
      *rc::gen::scale(4, rc::gen::container<std::vector<Step>>(rc::gen::construct<Step>(
                             rc::gen::inRange<std::uint32_t>(0, 44), number, number, number)));
  const auto batch = *rc::gen::element<std::optional<Duration>>(std::nullopt, milliseconds(10),
                                                                kAllocationBatchMax);
  Cluster cluster(*rc::gen::element("drf", "random"), batch);
  for (const Step& step : steps) {
    cluster.apply(step);
    cluster.check();
  }
  cluster.advance(seconds(12));
  cluster.check();
}

}  // namespace
}  // namespace meseta::maintenance_property_test
