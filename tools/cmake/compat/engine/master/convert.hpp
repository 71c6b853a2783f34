// apply_operation() is in engine/master/apply_operation.hpp. This header keeps programs working
// that use its older path and names.
#pragma once

#include "engine/master/apply_operation.hpp"  // IWYU pragma: export

namespace meseta::master {

[[deprecated("use apply_operation")]] inline void convert(State& m, Bundle& bundle,
                                                          const Operation& operation,
                                                          const Turn& turn) {
  apply_operation(m, bundle, operation, turn);
}

}  // namespace meseta::master
