// These functions build the framework that runs the `services` and `jobs` of a scenario.
#pragma once

#include <optional>

#include "model/reader/builders.hpp"

namespace meseta {

// Returns the framework that runs the scenario's services and jobs, or nullopt if it has neither.
// Also gives the agents in `within` the default port range of a real agent if they have no ports,
// and disk space for the services' data.
[[nodiscard]] std::optional<FrameworkSpec> build_services(const scenario::Scenario& from,
                                                          const Building& building,
                                                          Scenario& within);

[[nodiscard]] services::Stack build_stack(const scenario::Scenario& from, const Building& building);
[[nodiscard]] services::TaskSpec build_service_task(const scenario::ServiceOrJob& from,
                                                    const Building& building);
[[nodiscard]] services::Behavior build_behavior(const scenario::Behavior& from,
                                                const scenario::ServiceOrJob& of,
                                                const Building& building);

}  // namespace meseta
