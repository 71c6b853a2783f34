// These internal functions are the part of generators.hpp that does not depend on rapidcheck. They
// draw and shrink values.
//
// Each list of smaller or simpler values begins with the largest simplification. Repeated shrinking
// always terminates.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "testing/scenario.hpp"

namespace meseta::test::internal {

[[nodiscard]] std::vector<Fault::Kind> default_kinds();
[[nodiscard]] std::string fault_text(const Fault& fault);

[[nodiscard]] Cluster draw_cluster(const Cluster& smallest, std::uint64_t seed);
// Draws random faults of these kinds. The result is empty if none of the kinds can hit the
// scenario.
[[nodiscard]] std::vector<Fault> draw_faults(const Scenario& scenario,
                                             const std::vector<Fault::Kind>& kinds,
                                             std::uint64_t seed);
// Returns `base` with a random seed, a random cluster and random faults, which are appended after
// the faults of `base`.
[[nodiscard]] Scenario draw_scenario(const Scenario& base, const std::vector<Fault::Kind>& kinds,
                                     std::uint64_t seed);

[[nodiscard]] std::vector<Cluster> smaller_clusters(const Cluster& smallest,
                                                    const Cluster& cluster);
[[nodiscard]] std::vector<std::vector<Fault>> simpler_faults(const std::vector<Fault>& faults);
// Returns the scenarios to which `scenario` can shrink. `scenario` must have been drawn from
// `base`.
[[nodiscard]] std::vector<Scenario> simpler_scenarios(const Scenario& base,
                                                      const Scenario& scenario);

}  // namespace meseta::test::internal
