#include "backends/linux/accounts/routes.hpp"

#include <array>
#include <span>

namespace meseta::accounts {

namespace {

constexpr unsigned bit_of(Role role) { return 1U << static_cast<unsigned>(role); }

constexpr unsigned kAnyone = ~0U;
constexpr unsigned kViewers = bit_of(Role::Viewer);
constexpr unsigned kTeams = bit_of(Role::Team);
constexpr unsigned kReaders = kViewers | kTeams;
constexpr unsigned kScrapers = bit_of(Role::Metrics);
constexpr unsigned kMachines = bit_of(Role::Agent) | bit_of(Role::Master);

struct RouteRow {
  std::string_view path;  // With a star at its end: all that begin so.
  unsigned roles;         // Besides admins.
};

constexpr auto kRoutesOfAll = std::to_array<RouteRow>({
    {"/health", kAnyone},
    {"/healthz", kAnyone},
    {"/readyz", kAnyone},
    {"/leaderz", kAnyone},
    {"/version", kAnyone},
    {"/metrics", kReaders | kScrapers},
    {"/metrics/snapshot", kReaders | kScrapers},
});

constexpr auto kRoutesOfMasters = std::to_array<RouteRow>({
    {"/api/v1/scheduler", kTeams},
    {"/api/v1", kReaders},
    {"/api/v1/operator", kReaders},
    {"/services", kReaders},
    {"/services/*", kReaders},
    {"/", kReaders},
    {"/app/*", kReaders},
    {"/assets/*", kReaders},
    {"/static/*", kReaders},
    {"/state", kReaders},
    {"/state-summary", kReaders},
    {"/summary", kReaders},
    {"/slaves", kReaders},
    {"/frameworks", kReaders},
    {"/tasks", kReaders},
    {"/roles", kReaders},
    {"/quota", kReaders},
    {"/weights", kReaders},
    {"/maintenance/schedule", kReaders},
    {"/maintenance/status", kReaders},
    {"/masters", kReaders},
    {"/abilities", kReaders},
    {"/conditions", kViewers},
    {"/redirect", kReaders},
    {"/timeline", kReaders},
    {"/why", kReaders},
    {"/tasks/kill", kTeams},
    {"/teardown", kTeams},
    {"/agents/*", kTeams},
    {"/peer", kMachines},
    {"/authority", kAnyone},
    {"/accounts/login", kAnyone},
    {"/accounts/self", kReaders | kScrapers},
    {"/accounts/logout", kReaders | kScrapers},
    {"/accounts/ticket", kReaders},
    {"/machines", kViewers},
    {"/machines/join", kAnyone},
    {"/machines/renew", kMachines},
    {"/machines/reach", kMachines},
    {"/machines/member", bit_of(Role::Master)},
    {"/machines/leave", kMachines},
});

// A team is limited to its own tasks where a path or a container is looked up.
constexpr auto kRoutesOfAgents = std::to_array<RouteRow>({
    {"/api/v1/executor", kAnyone},  // It has its own tokens.
    {"/api/v1", kTeams},
    {"/files/read", kTeams},
    {"/files/browse", kTeams},
    {"/files/download", kTeams},
    {"/containers", kViewers},
    {"/monitor/statistics", kViewers},
    {"/volumes", kViewers},
});

unsigned roles_of_path(std::span<const RouteRow> rows, std::string_view path) {
  for (const RouteRow& row : rows) {
    const bool is_prefix = row.path.ends_with('*');
    if (is_prefix ? path.starts_with(row.path.substr(0, row.path.size() - 1)) : path == row.path)
      return row.roles;
  }
  return 0;
}

}  // namespace

bool admits(Server server, std::string_view path, std::optional<Role> role) {
  if (role == Role::Admin) return true;
  if (path.ends_with(".json")) path.remove_suffix(std::string_view(".json").size());
  const unsigned roles = roles_of_path(kRoutesOfAll, path) |
                         (server == Server::Master ? roles_of_path(kRoutesOfMasters, path)
                                                   : roles_of_path(kRoutesOfAgents, path));
  return roles == kAnyone || (role && (roles & bit_of(*role)) != 0);
}

}  // namespace meseta::accounts
