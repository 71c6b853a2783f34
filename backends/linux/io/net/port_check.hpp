// A port check tests a server that a task runs on this machine. It finds out whether the server
// accepts TCP connections, or which status it returns for an HTTP request.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "api/check.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

// Receives the result of a check, as CheckResult defines it: the HTTP status, or for a TCP check 1
// if the connection succeeded and 0 if it failed. It receives no value if the check timed out or
// got no response.
using CheckAnswer = std::function<void(std::optional<std::int32_t>)>;

// Runs `check` and calls `answer` once, within `timeout` (0 means no limit). A redirect counts as a
// response and is not followed. Certificates are not verified. If the status is unhealthy and
// `body` is not null, `body` receives the start of the response body, provided that it arrives
// within 100 ms.
void check_port(Reactor& reactor, const api::Check& check, Duration timeout, CheckAnswer answer,
                const std::shared_ptr<std::string>& body = nullptr);

}  // namespace meseta
