// compare_operations() is in engine/master/reported_operations.hpp. This header keeps programs
// working that use its older path and names.
#pragma once

#include "engine/master/reported_operations.hpp"  // IWYU pragma: export

namespace meseta::master {

using Stock [[deprecated("use ReportedOperations")]] = ReportedOperations;

[[deprecated("use compare_operations")]] [[nodiscard]] inline ReportedOperations take_stock(
    State& m, Slot agent, const RegisterAgent& message, const Turn& turn) {
  return compare_operations(m, agent, message, turn);
}

}  // namespace meseta::master
