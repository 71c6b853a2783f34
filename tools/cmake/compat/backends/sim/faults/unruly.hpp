// Unruly is the older name of MisbehavingFramework.
#pragma once

#include "backends/sim/faults/misbehaving_framework.hpp"

namespace meseta {

using Unruly [[deprecated("use MisbehavingFramework")]] = MisbehavingFramework;

}  // namespace meseta
