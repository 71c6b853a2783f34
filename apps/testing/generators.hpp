// The generators are how rapidcheck draws clusters, faults and whole scenarios, and shrinks them.
//
//     const Scenario scenario = *scenarios({.goals = {"tasks.running == 5"}});
//
// They ignore the size of rapidcheck, so the first cases have as many faults as the last.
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

// `draw` makes a value from a seed, and `simplify` lists the values to which a value can shrink.
template <class Value, class Draw, class Simplify>
rc::Gen<Value> generator(Draw draw, Simplify simplify) {
  return [=](rc::Random random, int /*size*/) {
    return rc::shrinkable::shrinkRecur(draw(random.next()), [=](const Value& value) {
      return rc::seq::fromContainer(simplify(value));
    });
  };
}

// A property that has seen no fault must not pass, so rapidcheck gives up instead.
inline void require_fault(bool drawn) {
  if (drawn) return;
  throw rc::GenerationFailure(
      "no fault of these kinds can hit this scenario; give it other kinds, a duration, a master "
      "and an agent");
}

}  // namespace internal

// Draws clusters with up to three agents and two masters more than `smallest`, and with a latency
// of up to 500 ms. They shrink to `smallest`, which must have room for the policy's tasks.
inline rc::Gen<Cluster> clusters(const Cluster& smallest = {}) {
  return internal::generator<Cluster>(
      [=](auto seed) { return internal::draw_cluster(smallest, seed); },
      [=](const Cluster& cluster) { return internal::smaller_clusters(smallest, cluster); });
}

// Draws at least one fault for the cluster and the framework of `scenario`. All faults have healed
// at the end of its duration. The default kinds hit machines, processes, the network and tasks.
inline rc::Gen<std::vector<Fault>> faults(
    const Scenario& scenario, const std::vector<Fault::Kind>& kinds = internal::default_kinds()) {
  const auto draw = [=](auto seed) {
    std::vector<Fault> drawn = internal::draw_faults(scenario, kinds, seed);
    internal::require_fault(!drawn.empty());
    return drawn;
  };
  return internal::generator<std::vector<Fault>>(draw, &internal::simpler_faults);
}

// Draws `base` with another seed, one of clusters(base.cluster), and additional faults(). The
// cluster and the faults shrink together.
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
