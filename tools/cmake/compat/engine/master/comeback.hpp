// complete_registration() is in engine/master/agent_comparison.hpp. This header keeps programs
// working that use its older path and names.
#pragma once

#include "engine/master/agent_comparison.hpp"  // IWYU pragma: export

namespace meseta::master {

[[deprecated("use complete_registration")]] inline void welcome(State& m, Slot agent,
                                                                const RegisterAgent& message,
                                                                const Turn& turn) {
  complete_registration(m, agent, message, turn);
}

}  // namespace meseta::master
