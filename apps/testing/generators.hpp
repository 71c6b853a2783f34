// The generators let rapidcheck draw random clusters, faults and whole scenarios, and shrink them.
//
//     const Scenario scenario = *scenarios({.goals = {"tasks.running == 5"}});
//
// The generators ignore rapidcheck's size parameter, so the first test cases have as many faults as
// the last.
#pragma once

#include <rapidcheck.h>

#include <ostream>
#include <vector>

#include "testing/scenario.hpp"
#include "testing/variations.hpp"

namespace meseta {

// Lets rapidcheck print a fault. NOLINTNEXTLINE(readability-identifier-naming)
inline void showValue(const FaultSpec& fault, std::ostream& out) {
  out << test::internal::fault_text(fault);
}

}  // namespace meseta

namespace meseta::test {

namespace internal {

// Returns a rapidcheck generator. `draw` makes a value from a seed, and `simplify` lists the values
// to which a value can shrink.
template <class Value, class Draw, class Simplify>
rc::Gen<Value> generator(Draw draw, Simplify simplify) {
  return [=](rc::Random random, int /*size*/) {
    return rc::shrinkable::shrinkRecur(draw(random.next()), [=](const Value& value) {
      return rc::seq::fromContainer(simplify(value));
    });
  };
}

// Throws GenerationFailure if no fault was drawn, so that a property does not pass without having
// been tested under faults.
inline void require_fault(bool drawn) {
  if (drawn) return;
  throw rc::GenerationFailure(
      "no fault of these kinds can occur in this scenario; choose other kinds, or make sure that "
      "the scenario has a duration, a master and an agent");
}

}  // namespace internal

// Generates clusters with up to three more agents and two more masters than `smallest`, and with a
// latency of up to 500 ms. They shrink toward `smallest`, which must have enough resources for the
// policy's tasks.
inline rc::Gen<Cluster> clusters(const Cluster& smallest = {}) {
  return internal::generator<Cluster>(
      [=](auto seed) { return internal::draw_cluster(smallest, seed); },
      [=](const Cluster& cluster) { return internal::smaller_clusters(smallest, cluster); });
}

// Generates a list of at least one fault for the cluster and the framework of `scenario`. All
// faults heal by the end of the scenario's duration. The default kinds hit machines, processes, the
// network and tasks.
inline rc::Gen<std::vector<Fault>> faults(
    const Scenario& scenario, const std::vector<Fault::Kind>& kinds = internal::default_kinds()) {
  const auto draw = [=](auto seed) {
    std::vector<Fault> drawn = internal::draw_faults(scenario, kinds, seed);
    internal::require_fault(!drawn.empty());
    return drawn;
  };
  return internal::generator<std::vector<Fault>>(draw, &internal::simpler_faults);
}

// Generates variants of `base` with a different seed, a cluster from clusters(base.cluster), and
// additional faults from faults(). The cluster and the faults shrink together.
inline rc::Gen<Scenario> scenarios(
    const Scenario& base = {}, const std::vector<Fault::Kind>& kinds = internal::default_kinds()) {
  const auto draw = [=](auto seed) {
    Scenario drawn = internal::draw_scenario(base, kinds, seed);
    internal::require_fault(drawn.faults.size() > base.faults.size());
    return drawn;
  };
  return internal::generator<Scenario>(
      draw, [=](const Scenario& scenario) { return internal::simpler_scenarios(base, scenario); });
}

}  // namespace meseta::test
