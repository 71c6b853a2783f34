// same_storage() tests whether two persistent volumes refer to the same data, regardless of their
// sizes.
#pragma once

#include "engine/resources/resources.hpp"

namespace meseta {

// Returns true if `a` and `b` are persistent volumes with the same role and id, or on the same
// Mount disk.
[[nodiscard]] bool same_storage(const Resource& a, const Resource& b);
// Returns true if a volume in `a` and a volume in `b` refer to the same data (see same_storage()).
[[nodiscard]] bool share_a_volume(const Resources& a, const Resources& b);
// Returns the volumes in `all` that do not refer to the same data as any volume in `others`.
[[nodiscard]] Resources volumes_not_in(const Resources& all, const Resources& others);

}  // namespace meseta
