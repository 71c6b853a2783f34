// csv.hpp writes CSV as in RFC 4180, except that lines end with a line feed alone. A field is
// quoted only if necessary.
#pragma once

#include <string>
#include <string_view>

#include "model/results/summary.hpp"

namespace meseta {

// Returns `text` escaped as one CSV field. If a spreadsheet would interpret the text as a formula,
// a `'` is put in front of it.
std::string csv_field(std::string_view text);

// Returns a CSV table of the reasons why tasks waited. It has one line for each combination of
// task, agent class and reason, with these columns:
//
//     framework,task,waited_s,placed,reason,agent_class,class_reason,agents
//
// A task without a known reason has one line, in which the last three fields are empty.
std::string waits_csv(const Summary& summary);

}  // namespace meseta
