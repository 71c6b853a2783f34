// The executor socket is a Unix domain socket through which executors reach their agent, whichever
// user they run as.
//
// A client of the socket may be in a network that cannot reach the agent's port. So the socket
// grants only a subset of what the port grants to a client on another machine:
//   1. It serves the executor API and no other path.
//   2. Its clients do not count as local, so each call needs the token of an executor.
//   3. It has no TLS, and cannot be used if the port requires certificates of its clients.
#pragma once

#include <optional>
#include <string>

#include "backends/linux/accounts/routes.hpp"
#include "backends/linux/daemon/process/daemon_options.hpp"
#include "backends/linux/io/net/http_message.hpp"
#include "engine/base/result.hpp"

namespace meseta {

// If the options ask for an executor socket, sets its path in `socket_file` and in `sandboxes`.
// Fails if the default path is too long, or if the port requires certificates.
[[nodiscard]] Result<void> set_executor_socket(DaemonOptions& options);

// Lets all users connect to the socket file at `path`.
[[nodiscard]] Result<void> open_socket_to_all_users(const std::string& path);

// Marks a request that has arrived at the executor socket as not local. Returns a 403 response
// unless the request is for the executor API, and nullopt if it is.
[[nodiscard]] std::optional<HttpResponse> restrict_to_executors(const accounts::Route& route,
                                                                HttpRequest& head);

}  // namespace meseta
