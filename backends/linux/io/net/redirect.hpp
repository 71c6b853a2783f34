// A redirect is how a standby master answers requests that only the leader can answer.
//
// It is 307 to the same path on the leader, or 503 if no leader is known.
// The Location has no scheme, so the client keeps the one that it has used.
#pragma once

#include <string>

#include "backends/linux/io/net/http_message.hpp"

namespace meseta {

[[nodiscard]] std::string no_leader_text(const std::string& why);

// `leader`: HOST:PORT; empty: unknown.
[[nodiscard]] HttpResponse redirect_to_leader(const HttpRequest& request, const std::string& leader,
                                              const std::string& why_none = "");

}  // namespace meseta
