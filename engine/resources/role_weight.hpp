// RoleWeight is the weight of a role for fair sharing. The fair share of a role with weight 2 is
// twice the share of a sibling role with weight 1.
#pragma once

#include <cstdint>

#include "engine/base/text.hpp"

namespace meseta {

inline constexpr std::int64_t kWeightMilliMin = 1;
inline constexpr std::int64_t kWeightMilliMax = std::int64_t{1} << 20U;
inline constexpr std::int64_t kWeightMilliDefault = 1000;

struct RoleWeight {
  Text role;  // The role's full path, such as `eng/web`.
  std::int64_t weight_milli = kWeightMilliDefault;

  friend bool operator==(const RoleWeight&, const RoleWeight&) = default;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("role", self.role);
    v("weight_milli", self.weight_milli);
  }
};

}  // namespace meseta
