// AclLimits holds the size limits for access control lists.
#pragma once

#include <cstddef>

namespace meseta {

struct AclLimits {
  std::size_t acls_max = 16'384;  // The maximum number of ACLs, summed over all actions.
  // The maximum number of principals, or of objects, in one ACL.
  std::size_t entity_values_max = 4096;
  std::size_t values_max = 65'536;  // The maximum number of values, summed over all ACLs.
  // The maximum length of one value. It equals the maximum length of a role name.
  std::size_t value_bytes_max = 1024;
};

}  // namespace meseta
