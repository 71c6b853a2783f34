// ListedRoles are the only roles that can subscribe, or have a weight or a quota: `--roles`.
#pragma once

#include <set>

#include "engine/base/result.hpp"
#include "engine/base/text.hpp"

namespace meseta {

struct ListedRoles {
  std::set<Text> names;  // With `*`. Empty: all roles are allowed.

  [[nodiscard]] Result<void> check(const Text& role) const {
    if (names.empty() || names.contains(role)) return {};
    return refuse("role: '" + role.str() + "' is not among the --roles of the master");
  }
};

}  // namespace meseta
