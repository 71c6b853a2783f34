// ListedRoles holds the value of the master's flag `--roles`. If the flag is set, frameworks can
// subscribe only with these roles, and only these roles can have a weight or a quota.
#pragma once

#include <set>

#include "engine/base/result.hpp"
#include "engine/base/text.hpp"

namespace meseta {

struct ListedRoles {
  // The allowed roles, including `*`. If the set is empty, all roles are allowed.
  std::set<Text> names;

  [[nodiscard]] Result<void> check(const Text& role) const {
    if (names.empty() || names.contains(role)) return {};
    return refuse("role: '" + role.str() + "' is not listed in the master's --roles");
  }
};

}  // namespace meseta
