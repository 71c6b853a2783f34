// A request is a field of a container that needs an isolator.
//
// These isolators need not be in --isolation: an agent that can provide one uses it for the
// containers that ask for it. The operator has then granted nothing, so the task of another user
// than root gets no right that this user lacks.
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
  bool (*made_by)(const api::Container&);
  bool essential;  // Without it the task would lose data or isolation, or run something else.
};

[[nodiscard]] std::span<const ContainerRequest> container_requests();
[[nodiscard]] bool asks_for(std::string_view isolator, const api::Container& wants);

// For an isolator that is not in --isolation, when it has planned. Refused: it would give the
// task's user more rights.
[[nodiscard]] Result<void> keep_rights(std::string_view isolator, const ContainerConfig& container,
                                       ContainerPlan& plan);

// What no isolator provides: refused if it is essential, and otherwise a warning.
[[nodiscard]] Result<void> check_beyond_isolators(const api::Container& wants);
[[nodiscard]] std::vector<std::string> warnings_beyond_isolators(const api::Container& wants);

}  // namespace meseta
