// NameHash is a hash function that lets a Lookup use the names of hosts and places as keys, without
// copying them into Text objects.
#pragma once

#include <cstddef>
#include <string_view>

#include "engine/base/digest.hpp"

namespace meseta::services {

struct NameHash {
  std::size_t operator()(std::string_view name) const {
    Digest digest;
    digest.fold_bytes(name.data(), name.size());
    return static_cast<std::size_t>(digest.low());
  }
};

}  // namespace meseta::services
