// A role is the name of a group that shares the cluster, such as a team. Roles form a tree.
//
// For example, `eng/web` is below `eng`. `*` is the default role, which is neither below nor above
// any other role.
#pragma once

#include <cstddef>
#include <string_view>

#include "engine/base/result.hpp"

namespace meseta {

inline constexpr std::size_t kRoleSizeMax = 1024;  // The maximum length of a role, in bytes.
inline constexpr std::size_t kRoleDepthMax = 32;  // The maximum number of `/`-separated components.

inline constexpr std::string_view kEverybody = "*";

// Returns an error for the same roles that Mesos rejects: an empty role, a `/` at either end, two
// `/` in a row, whitespace or control characters, and a component that is `.`, `..` or `*` or
// begins with `-`. Also returns an error if the role exceeds kRoleSizeMax or kRoleDepthMax.
[[nodiscard]] Result<void> validate_role(std::string_view role);

// Returns true if the role `below` is a descendant of the role `above`. A role is not its own
// ancestor.
[[nodiscard]] bool is_ancestor(std::string_view above, std::string_view below);

// Returns the first component of the role, such as `eng` for `eng/web/api`.
[[nodiscard]] std::string_view top_level(std::string_view role);

// Returns the role's parent, such as `eng/web` for `eng/web/api`. Returns an empty string for a
// top-level role.
[[nodiscard]] std::string_view parent(std::string_view role);

}  // namespace meseta
