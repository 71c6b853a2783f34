// These functions log the HTTP requests of a daemon. Refused requests are logged at the level
// `info`, and all others at the level `debug`.
#pragma once

#include <memory>

#include "backends/linux/daemon/log/event_log.hpp"
#include "backends/linux/io/net/http_exchange.hpp"

namespace meseta {

// Returns a wrapper of `exchange` that logs the response to `request`.
[[nodiscard]] std::shared_ptr<HttpExchange> logged(EventLog& log, const HttpRequest& request,
                                                   std::shared_ptr<HttpExchange> exchange);

// Logs a request that is refused before it gets an exchange.
void log_refusal(EventLog& log, const HttpRequest& request, const HttpResponse& response);

}  // namespace meseta
