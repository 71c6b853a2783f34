// check_default_container() checks an agent's default container against the field table. The
// default container is not part of any request, so the UnmetFields of a task do not cover it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "api/fields/field_table.hpp"
#include "engine/base/result.hpp"

namespace meseta::api::fields {

[[nodiscard]] Column column_named(std::string_view containerizer);

// Checks the ContainerInfo in `json` against each containerizer for its type. `containerizers` is a
// list such as `mesos,process`. Fails if all of these containerizers refuse the container.
// Otherwise returns, as warnings, the refusals that precede the first containerizer that accepts
// it, and that containerizer's warnings.
[[nodiscard]] Result<std::vector<std::string>> check_default_container(
    std::string_view json, std::string_view containerizers);

}  // namespace meseta::api::fields
