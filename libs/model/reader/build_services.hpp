// build_services.hpp makes the framework of a scenario that runs its `services` and `jobs`.
#pragma once

#include <optional>

#include "model/reader/builders.hpp"

namespace meseta {

// Nothing if the scenario has neither. Agents without ports get those of a real agent.
[[nodiscard]] std::optional<FrameworkSpec> build_services(const scenario::Scenario& from,
                                                          const Building& building,
                                                          Scenario& within);

[[nodiscard]] services::Stack build_stack(const scenario::Scenario& from, const Building& building);
[[nodiscard]] services::TaskSpec build_service_task(const scenario::ServiceOrJob& from,
                                                    const Building& building);
[[nodiscard]] services::Behavior build_behavior(const scenario::Behavior& from,
                                                const scenario::ServiceOrJob& of,
                                                const Building& building);

// A label of DNS: up to 63 lower-case letters, digits and `-`.
[[nodiscard]] bool is_label(std::string_view name);

}  // namespace meseta
