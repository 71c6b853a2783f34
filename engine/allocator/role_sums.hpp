// RoleSums keeps a sum of resources for each role. A role's sum includes the amounts of all roles
// below it.
#pragma once

#include <string_view>

#include "engine/base/lookup.hpp"
#include "engine/base/text.hpp"
#include "engine/resources/quantities.hpp"
#include "engine/resources/role.hpp"

namespace meseta {

class RoleSums {
 public:
  void add(const Text& role, const Quantities& amounts) {
    if (amounts.empty()) return;
    sums_[role] += amounts;
    if (!role.empty()) add(Text(parent(role.view())), amounts);
  }
  void subtract(const Text& role, const Quantities& amounts) {
    if ((sums_[role] -= amounts).empty()) sums_.erase(role);
    if (!role.empty()) subtract(Text(parent(role.view())), amounts);
  }

  // Returns the sum for the role and its sub-roles. For the empty role name, returns the sum over
  // all roles.
  [[nodiscard]] Quantities of(const Text& role) const {
    const Quantities* const sum = sums_.find(role);
    return sum == nullptr ? Quantities{} : *sum;
  }

 private:
  Lookup<Text, Quantities> sums_;
};

}  // namespace meseta
