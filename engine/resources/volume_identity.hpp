// same_place() is the test whether two persistent volumes stand for the same data, whatever their
// sizes are.
#pragma once

#include "engine/resources/resources.hpp"

namespace meseta {

// They have the same role and id, or are on the same Mount disk.
[[nodiscard]] bool same_place(const Resource& a, const Resource& b);
// Whether a volume of `a` has the place of a volume of `b`.
[[nodiscard]] bool share_a_volume(const Resources& a, const Resources& b);
// The volumes of `all` whose places no volume of `others` has.
[[nodiscard]] Resources volumes_apart(const Resources& all, const Resources& others);

}  // namespace meseta
