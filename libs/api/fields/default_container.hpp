// check_default_container() holds an agent's default container to the field table. It is part of
// no request, so UnmetFields of a task do not have it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "api/fields/field_table.hpp"
#include "engine/base/result.hpp"

namespace meseta::api::fields {

[[nodiscard]] Column column_named(std::string_view containerizer);

// `json`: a ContainerInfo. `containerizers`: as in `mesos,process`.
// Refused if all of those for its type refuse it. Else returns the warnings, up to those of the
// first one that accepts it.
[[nodiscard]] Result<std::vector<std::string>> check_default_container(
    std::string_view json, std::string_view containerizers);

}  // namespace meseta::api::fields
