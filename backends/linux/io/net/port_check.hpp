// A port check is a request to a server that a task runs on this computer: does it accept TCP
// connections, and which status does it answer to an HTTP request?
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "api/check.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

// See CheckResult.
using CheckAnswer = std::function<void(std::optional<std::int32_t>)>;

// Calls `answer` once, within `timeout` (0: no limit). A redirect counts as an answer and is not
// followed; certificates are not verified. `body`, unless it is null, gets the beginning of the
// body of an error, if that follows the status at once.
void check_port(Reactor& reactor, const api::Check& check, Duration timeout, CheckAnswer answer,
                const std::shared_ptr<std::string>& body = nullptr);

}  // namespace meseta
