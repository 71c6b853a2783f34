// Routes are the paths of masters and agents. One table says for each path what serves it, and who
// may ask.
//
// The flags that require a credential apply to the fields `get` and `other` (route_access.hpp).
// Accounts and --teams use the field `roles`.
//
// A path without a row is not served. Behind a route, the authorizer decides on single calls and
// objects.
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
  Pages,       // DaemonPages. It ignores further segments of the path.
  Reports,     // The pages that LocalMaster makes itself.
  Web,         // WebEndpoint.
  Calls,       // The operator API, of a master or of an agent.
  Operators,   // The older routes of OperatorEndpoint.
  Schedulers,  // SchedulerEndpoint.
  Peers,       // AgentEndpoint.
  Services,    // ServicesEndpoint.
  Accounts,    // MasterGate.
  Executors,   // ExecutorEndpoint.
  Transfers,   // VolumeTransfers.
};

// The right that a request needs. Each flag that requires a credential guards some of them.
enum class Need : std::uint8_t {
  Nothing,
  Read,
  Change,    // Everything that ends a task from outside of its framework needs this right.
  LogLevel,  // It counts as Read if the request names no level.
  Framework,
  Agent,      // A probe for the leader needs nothing.
  ByCall,     // The body has a call, which needs Nothing, Read or Change.
  OwnSecret,  // The request has a secret that is no credential, which its handler must know.
  Principal,  // No route needs this. It is for objects that require an authenticated principal.
};

inline constexpr std::size_t kShortBodyMax = 64U << 10U;  // Bytes.

struct Route {
  std::string_view path;  // A star in it stands for any text.
  Server server = Server::Master;
  Handler handler = Handler::None;
  Need get = Need::Read;    // For the method GET.
  Need other = Need::Read;  // For all other methods.
  unsigned roles = 0;       // Has a bit for each role that may ask. Admins always may.
  bool needs_leader = false;
  std::size_t body_max = kShortBodyMax;  // Bytes, for a client that has what the route needs.

  // Without a role the client has not authenticated.
  [[nodiscard]] bool admits(std::optional<Role> role) const;
};

[[nodiscard]] std::span<const Route> all_routes();

// Returns the row for the path of a request to a process whose first server is `server`. A process
// with a master also serves the paths of its agents, which begin with `/slave(N)`. The pages that
// only agents have need no such prefix.
[[nodiscard]] const Route& find_route(Server server, std::string_view request_path);

// Returns the path in the one spelling that handlers know. `/master/X` and `/slave(N)/X` mean `/X`,
// and slashes at the end are ignored.
[[nodiscard]] std::string_view route_of(std::string_view request_path);

// Clients may encode any character, as in `/slave%281%29`. This decodes those that a route can
// have. The others stay encoded, so the path keeps its segments and is safe in a header.
[[nodiscard]] std::string plain_path(std::string_view path);

}  // namespace meseta::accounts
