// The port check stands in for `health`, or adds to it, where an image may listen on another port
// than the one that its users are told: outside of Docker, nothing leads from the agent's port to a
// fixed one.
#pragma once

#include <optional>
#include <string>

#include "services/state.hpp"

namespace meseta::services {

inline constexpr CheckTerms kPortCheck{.kind = CheckKind::Tcp,
                                       .delay = milliseconds(500),
                                       .interval = seconds(2),
                                       .timeout = seconds(10)};

// Whether it is needed beside a `health` command, which can pass while nothing listens on the port
// of the agent.
[[nodiscard]] bool checks_port_beside_health(const Version& version, const Instance& instance,
                                             bool in_cluster);
// The first port that must lead to another. There must be one.
[[nodiscard]] const Port& mapped_port(const Instance& instance);

// The task with such a check, if this instance needs one. Services that earlier releases could run
// get none, as their clients may know the fixed port.
[[nodiscard]] std::optional<TaskSpec> with_port_check(const Version& version,
                                                      const Instance& instance, bool in_cluster);

// Empty unless the instance runs and does not pass such a check.
[[nodiscard]] std::string port_advice(const Service& service, const Instance& instance);

// Returns what to do if the health check asks a port of the agent that does not lead to the port of
// the image. Otherwise it returns an empty text.
[[nodiscard]] std::string unmapped_port_remedy(const Service& service, const Instance& instance);

}  // namespace meseta::services
