// Int128 and Uint128 are integers for products of two 64-bit numbers: amounts times nanoseconds,
// and ratios that are compared without rounding.
#pragma once

namespace meseta {

__extension__ using Int128 = __int128;
__extension__ using Uint128 = unsigned __int128;

}  // namespace meseta
