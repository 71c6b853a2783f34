// csv.hpp writes CSV as in RFC 4180, but with line feeds. Fields have quotes only if they need
// them.
#pragma once

#include <string>
#include <string_view>

#include "model/results/summary.hpp"

namespace meseta {

// One field. A text that a spreadsheet would take for a formula gets a `'` in front.
std::string csv_field(std::string_view text);

// Why tasks waited: a line for each task, class of agents and reason.
//
//     framework,task,waited_s,placed,reason,agent_class,class_reason,agents
//
// A task without a known reason has one line, in which the last three fields are empty.
std::string waits_csv(const Summary& summary);

}  // namespace meseta
