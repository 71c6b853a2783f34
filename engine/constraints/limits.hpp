// ConstraintLimits is the set of limits for a framework's offer constraints and their cache.
//
// The number of roles needs no limit of its own, because each role has at least one constraint.
#pragma once

#include <cstddef>

namespace meseta {

struct ConstraintLimits {
  // The maximum number of groups in one role. Some frameworks have one group for each app.
  std::size_t role_groups_max = 1024;
  std::size_t group_constraints_max = 256;  // The maximum number of constraints in one group.
  std::size_t constraints_max = 4096;  // The maximum number of constraints in all roles together.
  std::size_t regexes_max = 512;       // The maximum number of distinct regexes.

  std::size_t name_bytes_max = 256;  // The maximum length of an attribute name.
  // The maximum length of a text with which an attribute is compared.
  std::size_t text_bytes_max = 4096;
  std::size_t regex_bytes_max = 1024;

  // The maximum estimated size of the filter's cache.
  std::size_t remembered_bytes_max = 1'048'576;
};

}  // namespace meseta
