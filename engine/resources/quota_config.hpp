// QuotaConfig is the quota that an operator sets for a role.
#pragma once

#include <optional>
#include <vector>

#include "engine/base/text.hpp"
#include "engine/base/visit_since.hpp"
#include "engine/resources/priority.hpp"
#include "engine/resources/quantities.hpp"

namespace meseta {

// A config in which only `role` is set removes the quota of that role.
struct QuotaConfig {
  Text role;
  std::vector<Quantities::Amount> guarantees;
  std::vector<Quantities::Amount> limits;
  bool lend = false;  // If true, other roles can use the unused part of this role's guarantees.
  // The default priority for tasks whose framework sets no priority. This setting and
  // `priority_max` also apply to sub-roles that do not have their own.
  std::optional<Priority> priority = {};
  // The highest priority that tasks of the role can have. If absent, the nearest ancestor's maximum
  // applies, or 0 if there is none, but at least `priority`.
  std::optional<Priority> priority_max = {};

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
