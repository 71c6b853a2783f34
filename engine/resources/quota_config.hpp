// QuotaConfig is the quota that an operator sets for a role.
#pragma once

#include <optional>
#include <vector>

#include "engine/base/text.hpp"
#include "engine/base/visit_since.hpp"
#include "engine/resources/priority.hpp"
#include "engine/resources/quantities.hpp"

namespace meseta {

// With nothing but the role it removes the quota of the role.
struct QuotaConfig {
  Text role;
  std::vector<Quantities::Amount> guarantees;
  std::vector<Quantities::Amount> limits;
  bool lend = false;  // Other roles can use what the role leaves of its guarantees.
  // These hold for the roles below, too, unless they have their own.
  std::optional<Priority> priority = {};      // Of tasks for which the framework gives none.
  std::optional<Priority> priority_max = {};  // Absent: as above, but at least `priority`.

  friend bool operator==(const QuotaConfig&, const QuotaConfig&) = default;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("role", self.role);
    v("guarantees", self.guarantees);
    v("limits", self.limits);
    visit_since(11, v, "lend", self.lend);
    visit_since(11, v, "priority", self.priority);
    visit_since(11, v, "priority_max", self.priority_max);
  }
};

}  // namespace meseta
