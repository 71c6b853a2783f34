// on(OperateOnAgent) is the handler of operations that an operator applies to an agent.
//
//     operate_on_agent --> offers that hold the resources are rescinded
//                      --> ApplyOperation; reply when the agent has stored the result
//
// Operations apply to resources that no task uses. A refused call rescinds nothing. If the agent is
// lost before it answers, the reply says that the outcome is unknown.
#pragma once

#include "engine/event/operator_calls.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

void on(State& m, const OperateOnAgent& call, const Turn& turn);

}  // namespace meseta::master
