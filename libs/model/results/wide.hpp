// Wide and UnsignedWide are deprecated names of Int128 and Uint128.
#pragma once

#include "engine/base/int128.hpp"

namespace meseta {

using Wide [[deprecated("use Int128")]] = Int128;
using UnsignedWide [[deprecated("use Uint128")]] = Uint128;

}  // namespace meseta
