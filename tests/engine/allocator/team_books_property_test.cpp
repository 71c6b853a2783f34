// The sum of a team is right whenever its limit is set, and whenever a framework changes its owner.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <array>
#include <random>

#include "engine/allocator/preemption_access.hpp"
#include "tests/builders/allocation.hpp"
#include "tests/builders/demand.hpp"
#include "tests/fakes/glob_matchers.hpp"

namespace meseta::team_books_property_test {
namespace {

constexpr std::uint32_t kFrameworks = 2;
constexpr std::array kPrincipals{"ann", "bob", ""};

Resources reserved_by(const char* principal, std::vector<Label> labels = {}) {
  return resources("cpus:1;mem:64")
      .push_reservation(
          {ReservationType::Dynamic, Text("shop"), Text(principal), std::move(labels)});
}

// Returns one piece of each kind that the books tell apart. An agent has each piece once.
std::vector<Resources> pieces() {
  return {resources("cpus:2;mem:128;ports:[1-9]"),
          revocable(resources("cpus:1")),
          reserved_by("ann"),
          reserved_by("ann", {{Text("purpose"), Text("test")}}),
          reserved_by("bob"),
          reserved_by(""),
          reserved_by("", {{Text(kServiceVolumeLabel), Text("data")}}),
          Resources(shared_volume("files", "shop"))};
}

class Cluster : Allocation {
 public:
  explicit Cluster(std::uint32_t seed) : random_(seed) {
    for (const Resources& piece : pieces()) total_ += piece;
    for (std::uint32_t n = 1; n <= kFrameworks; ++n) allocator.add_framework(subscription(n));
  }

  void step() {
    const std::uint32_t framework = 1 + below(kFrameworks);
    switch (below(7)) {
      case 0:
        return set_limit(below(3) != 0);
      case 1:
        owners_[framework - 1] = kPrincipals[below(kPrincipals.size())];
        return allocator.update_framework(subscription(framework));
      case 2:
        return end_tasks(below(agents_ + 1));
      case 3:
        return decline(below(agents_ + 1));
      case 4:
        return hold(framework);
      case 5:
        return static_cast<void>(wait(seconds(1)));
      default:
        return start_task(framework);
    }
  }

  void check() {
    for (const TeamBooks::Team& team : allocator.teams().limited()) {
      Quantities expected;
      const auto count = [&](std::uint32_t framework, const Resources& held) {
        if (team.terms.has_framework(owners_[framework - 1], ""))
          expected += team.counted_in(held).scalars();
      };
      for (std::uint32_t n = 1; n <= agents_; ++n) {
        expected += team.reserved_in(total_);
        for (const Grant& one : offers[n]) count(one.framework.number, one.resources);
        for (const Grant& one : tasks[n]) count(one.framework.number, one.resources);
        for (const Hold& one : Allocator::PreemptionAccess(allocator).holds(agent_id(n)))
          count(one.client + 1, one.wanted);
      }
      RC_ASSERT(to_string(team.consumed) == to_string(expected));
    }
  }

 private:
  std::uint32_t below(std::size_t end) { return static_cast<std::uint32_t>(random_() % end); }

  [[nodiscard]] Subscription subscription(std::uint32_t n) const {
    return {.framework = framework_id(n),
            .name = Text("framework"),
            .roles = {&role_, 1},
            .capabilities = {.revocable_resources = true, .shared_resources = true},
            .principal = Text(owners_[n - 1])};
  }

  void set_limit(bool limited) {
    TeamSettings team{.name = Text("ann"), .principals = {Text("ann")}, .namespaces = {role_}};
    if (limited) team.limits = {{KnownName::Cpus, Quantity::whole(1000)}};
    allocator.set_teams({&team, 1}, now);
  }

  AgentId new_agent() {
    allocator.add_agent(agent_id(++agents_), total_, now);
    return agent_id(agents_);
  }

  void start_task(std::uint32_t framework) {
    Grant task{framework_id(framework), new_agent(), role_, {}};
    for (const Resources& piece : pieces()) {
      if (below(2) == 0) task.resources += piece;
    }
    allocator.occupy(task.framework, role_, task.agent, task.resources, now);
    tasks[agents_].push_back(task);
  }

  // Holds an agent for a shape that the agent does not have, so the next run drops the hold.
  void hold(std::uint32_t framework) {
    const RoleDemand demand = demand_for({copies(1000, "cpus:100")}, "shop");
    RC_ASSERT(allocator.set_demand(framework_id(framework), demand, matchers_).has_value());
    Allocator::PreemptionAccess rooms(allocator);
    const AgentId agent = new_agent();
    rooms.hold(rooms.shapes(framework_id(framework), role_).at(0), agent,
               resources("cpus:100") + reserved_by("ann") + reserved_by("bob"), now + seconds(5));
  }

  std::mt19937 random_;
  const Text role_{"shop"};
  std::array<const char*, kFrameworks> owners_{"ann", "bob"};
  Resources total_;
  std::uint32_t agents_ = 0;
  GlobMatchers matchers_;
};

RC_GTEST_PROP(TeamBooks, CountWhatTheFrameworksOfATeamHold, (std::uint32_t seed)) {
  Cluster cluster(seed);
  for (int i = 0; i < 60; ++i) {
    cluster.step();
    cluster.check();
  }
}

}  // namespace
}  // namespace meseta::team_books_property_test
