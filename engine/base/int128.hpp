// Int128 and Uint128 are 128-bit integers that hold the product of two 64-bit numbers. They are
// used to multiply amounts by nanoseconds, and to compare ratios without rounding.
#pragma once

namespace meseta {

__extension__ using Int128 = __int128;
__extension__ using Uint128 = unsigned __int128;

}  // namespace meseta
