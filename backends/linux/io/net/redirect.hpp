// A standby master answers with a redirect when it receives a request that only the leader can
// answer.
//
// The response has status 307 and points to the same path on the leader, or has status 503 if no
// leader is known. The Location header has no scheme, so the client keeps using its current scheme.
#pragma once

#include <string>

#include "backends/linux/io/net/http_message.hpp"

namespace meseta {

[[nodiscard]] std::string no_leader_text(const std::string& why);

// Returns a redirect to `leader`, which is HOST:PORT. If `leader` is empty, returns status 503 with
// `why_none` as the reason.
[[nodiscard]] HttpResponse redirect_to_leader(const HttpRequest& request, const std::string& leader,
                                              const std::string& why_none = "");

}  // namespace meseta
