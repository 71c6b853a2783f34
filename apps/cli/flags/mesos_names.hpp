// Mesos names are the names that flags had in releases of Mesos, if they are others here.
#pragma once

#include <string>

namespace meseta::cli {

// The name of the flag today, such as `agent-ping-timeout` for `slave-ping-timeout`. Names are
// written with `-`. The same name if it never was another.
[[nodiscard]] std::string present_name(const std::string& name);

// What to do instead of this flag of Mesos. Empty: it is none, or Meseta has it, too.
[[nodiscard]] std::string mesos_advice(const std::string& name);

// Whether clients could do more if this flag were ignored.
[[nodiscard]] bool protects_cluster(const std::string& name);

// Whether Mesos sets this variable, written like a flag, for tasks and frameworks.
[[nodiscard]] bool is_set_by_mesos(const std::string& name);

}  // namespace meseta::cli
