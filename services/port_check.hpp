// The port check stands in for `health` where an image may listen on another port than the one
// that its users are told: outside of Docker, nothing leads from the agent's port to a fixed one.
#pragma once

#include <optional>
#include <string>

#include "services/state.hpp"

namespace meseta::services {

// The task with such a check, if this instance needs one. Services that earlier releases could run
// get none, as their clients may know the fixed port.
[[nodiscard]] std::optional<TaskSpec> with_port_check(const Version& version,
                                                      const Instance& instance, bool in_cluster);

// Empty unless the instance runs and does not pass such a check.
[[nodiscard]] std::string port_advice(const Service& service, const Instance& instance);

}  // namespace meseta::services
