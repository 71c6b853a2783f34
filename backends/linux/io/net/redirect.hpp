// A redirect is how a standby master answers requests that only the leader can answer.
//
//     any path of the leader       307 to the same path there; 503 if no leader is known
//     /health  /version  /flags    answered by every master itself, as are /metrics/snapshot,
//                                  /readyz, /leaderz, /masters, /logging/toggle and /files/...
//
// The Location has no scheme, so the client keeps the one that it has used.
#pragma once

#include <string>
#include <string_view>

#include "backends/linux/io/net/http_message.hpp"

namespace meseta {

// Whether every master answers this path itself. Paths of agents are among them.
[[nodiscard]] bool is_own_page(std::string_view path);

[[nodiscard]] std::string no_leader_text(const std::string& why);

// `leader`: HOST:PORT; empty: unknown.
[[nodiscard]] HttpResponse redirect_to_leader(const HttpRequest& request, const std::string& leader,
                                              const std::string& why_none = "");

}  // namespace meseta
