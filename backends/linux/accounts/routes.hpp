// Routes are the HTTP paths that masters and agents serve. One table lists, for each path, its
// handler and who may request it.
//
// The daemon's authentication flags are applied to Route::get_right and Route::non_get_right (see
// route_access.hpp). Accounts and --teams are checked against Route::roles.
//
// A path that has no row in the table is not served. After a request has passed the route's check,
// the authorizer still decides on the individual calls and objects.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "backends/linux/accounts/rights.hpp"

namespace meseta::accounts {

enum class Server : std::uint8_t { Master, Agent };

enum class Handler : std::uint8_t {
  None,        // The path is unknown.
  Pages,       // Served by DaemonPages, which ignores additional path segments.
  Reports,     // The pages that LocalMaster generates itself.
  Web,         // Served by WebEndpoint.
  Calls,       // The v1 operator API of a master or an agent.
  Operators,   // The older, per-path operator endpoints, served by OperatorEndpoint.
  Schedulers,  // Served by SchedulerEndpoint.
  Peers,       // Served by AgentEndpoint.
  Services,    // Served by ServicesEndpoint.
  Accounts,    // Served by MasterGate.
  Executors,   // Served by ExecutorEndpoint.
  Transfers,   // Served by VolumeTransfers.
};

// The right that a request needs. The daemon's authentication flags determine which of these rights
// require a credential; see RouteAccess::requires_credential().
enum class RequiredRight : std::uint8_t {
  Nothing,
  Read,
  // Changes the cluster. This includes every way to end a task, except by the task's own framework.
  Change,
  // Changes the log level. A request that names no level and no duration needs only Read.
  LogLevel,
  Framework,
  Agent,   // Connects as an agent. A request that only probes for the leader needs no right.
  ByCall,  // The call in the request body determines the right: Nothing, Read or Change.
  // The request carries a secret that is not a credential, such as an executor's token. The handler
  // must verify that secret.
  OwnSecret,
  // Always requires an authenticated principal. No route uses this value. Handlers use it for
  // individual calls and objects.
  Principal,
};

// The default limit on the size of a request body, in bytes.
inline constexpr std::size_t kShortBodyMax = 64U << 10U;

struct Route {
  std::string_view path;  // The HTTP path. A `*` in the path matches any text.
  Server server = Server::Master;
  Handler handler = Handler::None;
  RequiredRight get_right = RequiredRight::Read;  // The right that a GET request needs.
  RequiredRight non_get_right =
      RequiredRight::Read;  // The right that a request with any method other than GET needs.
  // A bit mask of the account roles that may use this route. Admins may use every route.
  unsigned roles = 0;
  bool needs_leader = false;
  // The maximum body size in bytes, for a client that has the right that the route needs.
  std::size_t body_max = kShortBodyMax;

  // Returns true if an account with `role` may use this route. std::nullopt stands for a client
  // that has not authenticated.
  [[nodiscard]] bool admits(std::optional<Role> role) const;
};

[[nodiscard]] std::span<const Route> all_routes();

// Returns the route for a request path, or a route with Handler::None if the path is unknown.
// `server` is Master if the process has a master. Such a process also serves the paths of its
// agents, under the prefix `/slave(N)`. Pages that only agents have can be requested without that
// prefix.
[[nodiscard]] const Route& find_route(Server server, std::string_view request_path);

// Returns the canonical form of a request path, which handlers use. `/master/X` and `/slave(N)/X`
// become `/X`, and trailing slashes are removed.
[[nodiscard]] std::string_view canonical_path(std::string_view request_path);

// Decodes the percent-encoded characters in `path` that can occur in a route. Clients may encode
// any character, as in `/slave%281%29`. All other characters stay encoded, so that the path keeps
// its segments and is safe to use in a header.
[[nodiscard]] std::string decode_path(std::string_view path);

}  // namespace meseta::accounts
