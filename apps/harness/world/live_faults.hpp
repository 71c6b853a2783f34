// These functions validate the faults that are added to a running LiveWorld, and report each
// cluster fault to a FrameworkObserver.
#pragma once

#include "backends/sim/faults/group.hpp"
#include "backends/sim/topology.hpp"
#include "engine/base/result.hpp"
#include "harness/observer/framework_observer.hpp"
#include "model/components/scenario_components.hpp"

namespace meseta::harness {

[[nodiscard]] Result<void> check_injection(const FaultSpec& fault, const Scenario& scenario,
                                           const Topology& topology);

void report_fault(FrameworkObserver& framework_observer, const ScenarioComponents& cast,
                  const Fault& fault, bool begins);

}  // namespace meseta::harness
