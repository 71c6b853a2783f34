// A ContainerRequest is a field in a task's container description that needs a certain isolator.
//
// Such an isolator does not have to be listed in --isolation. An agent that is able to provide it
// uses it "on request", for only the containers that set the field. The operator has granted
// nothing in that case, so a task that does not run as root gets no privilege that its user lacks.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "backends/linux/containers/common/config.hpp"

namespace meseta {

struct ContainerRequest {
  std::string_view isolator;
  const char* field;
  bool (*is_requested)(const api::Container&);
  // True if the field must not be ignored, because the task would lose data or isolation, or would
  // run a different program.
  bool essential;
};

[[nodiscard]] std::span<const ContainerRequest> container_requests();
[[nodiscard]] bool asks_for(std::string_view isolator, const api::Container& wants);

// Makes sure that an isolator used on request gives a non-root task no privileges that its user
// lacks. Call this function after `isolator` has added to `plan`. It returns an error if the plan
// grants such privileges, and may set `no_new_privileges` in the plan.
[[nodiscard]] Result<void> prevent_escalation(std::string_view isolator,
                                              const ContainerConfig& container,
                                              ContainerPlan& plan);

// These two functions handle the fields that no isolator provides. The first returns an error for
// an essential field, and the second returns warnings for the fields that are ignored.
[[nodiscard]] Result<void> check_beyond_isolators(const api::Container& wants);
[[nodiscard]] std::vector<std::string> warnings_beyond_isolators(const api::Container& wants);

}  // namespace meseta
