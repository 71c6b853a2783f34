// The port check is a TCP check that the scheduler adds when an image may listen on a different
// port than the port that its clients are given. That can happen outside of Docker, where nothing
// forwards the agent's port to the image's fixed port. The port check runs in place of a missing
// `health` check, or in addition to a `health` command.
#pragma once

#include <optional>
#include <string>

#include "services/state.hpp"

namespace meseta::services {

inline constexpr CheckTerms kPortCheck{.kind = CheckKind::Tcp,
                                       .delay = milliseconds(500),
                                       .interval = seconds(2),
                                       .timeout = seconds(10)};

// Returns true if the instance needs the port check in addition to its `health` command, because
// that command can pass while nothing listens on the agent's port.
[[nodiscard]] bool checks_port_beside_health(const Version& version, const Instance& instance,
                                             bool in_cluster);
// Returns the instance's first TCP port whose number in the container differs from its number on
// the agent. The instance must have such a port.
[[nodiscard]] const Port& mapped_port(const Instance& instance);

// Returns the version's task with a TCP port check as its health check, or nothing if this instance
// needs none. A service that earlier releases could already run gets no such check, because its
// clients may connect to the image's fixed port.
[[nodiscard]] std::optional<TaskSpec> with_port_check(const Version& version,
                                                      const Instance& instance, bool in_cluster);

// Returns a message for the user if the instance is running but does not pass its TCP port check.
// Otherwise returns an empty string.
[[nodiscard]] std::string port_advice(const Service& service, const Instance& instance);

// Returns advice for the user if the health check connects to a port of the agent that is not
// forwarded to the image's port. Otherwise returns an empty string.
[[nodiscard]] std::string unmapped_port_remedy(const Service& service, const Instance& instance);

}  // namespace meseta::services
