// These functions handle flag names that come from Mesos and that Meseta has renamed or does not
// have.
#pragma once

#include <string>

namespace meseta::cli {

// Returns the current name of a flag, such as `agent-ping-timeout` for `slave-ping-timeout`. Names
// are written with `-`. Returns `name` unchanged if the flag was never renamed.
[[nodiscard]] std::string present_name(const std::string& name);

// Returns advice on what to use instead of this Mesos flag. Returns an empty string if `name` is
// not a Mesos flag, or if Meseta has a flag with the same name.
[[nodiscard]] std::string mesos_advice(const std::string& name);

// Returns true if ignoring this Mesos flag would give clients more permissions.
[[nodiscard]] bool protects_cluster(const std::string& name);

// Returns true if Mesos sets this environment variable for tasks and frameworks. `name` is spelled
// like a flag, such as `task-id` for MESOS_TASK_ID.
[[nodiscard]] bool is_set_by_mesos(const std::string& name);

}  // namespace meseta::cli
