// on(OperateOnAgent) handles an operator's request to apply an operation, such as RESERVE, to an
// agent.
//
//     operate_on_agent --> offers that hold the resources are rescinded
//                      --> ApplyOperation; reply when the agent has stored the result
//
// An operation can apply only to resources that no task uses. A rejected call rescinds no offers.
// If the agent is lost before it answers, the reply says that the outcome is unknown.
#pragma once

#include "engine/event/operator_calls.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

void on(State& m, const OperateOnAgent& call, const Turn& turn);

}  // namespace meseta::master
