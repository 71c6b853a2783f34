#include "backends/linux/accounts/routes.hpp"

#include <algorithm>
#include <array>
#include <cctype>

#include "backends/linux/io/os/percent.hpp"

namespace meseta::accounts {

namespace {

constexpr unsigned bit_of(Role role) { return 1U << static_cast<unsigned>(role); }

constexpr unsigned kAnyone = ~0U;
constexpr unsigned kAdmins = 0;
constexpr unsigned kViewers = bit_of(Role::Viewer);
constexpr unsigned kTeams = bit_of(Role::Team);
constexpr unsigned kReaders = kViewers | kTeams;
constexpr unsigned kScrapers = kReaders | bit_of(Role::Metrics);
constexpr unsigned kMachines = bit_of(Role::Agent) | bit_of(Role::Master);

constexpr bool kLeader = true;
constexpr bool kEachMaster = false;
constexpr std::size_t kCallBytes = 1U << 20U;
constexpr std::size_t kFileBytes = 16U << 20U;
constexpr std::size_t kLaunchBytes = 64U << 20U;

using enum RequiredRight;
constexpr Server kMaster = Server::Master;
constexpr Server kAgent = Server::Agent;

// The route table. A request uses the first row that matches its path.
// clang-format off
constexpr auto kRoutes = std::to_array<Route>({
    {"/api/v1/scheduler",     kMaster, Handler::Schedulers, Framework, Framework, kTeams,    kLeader, kLaunchBytes},
    {"/peer",                 kMaster, Handler::Peers,      Agent,     Agent,     kMachines, kLeader},
    {"/api/v1",               kMaster, Handler::Calls,      ByCall,    ByCall,    kReaders,  kLeader, kCallBytes},
    {"/api/v1/operator",      kMaster, Handler::Operators,  ByCall,    ByCall,    kReaders,  kLeader, kCallBytes},
    {"/api/v1/executor",      kMaster, Handler::Executors,  OwnSecret, OwnSecret, kAdmins,   kEachMaster, kLaunchBytes},
    {"/data/archive",         kMaster, Handler::Transfers,  OwnSecret, OwnSecret, kAdmins,   kEachMaster},

    {"/services",             kMaster, Handler::Services,   Read,      Change,    kReaders,  kLeader, kCallBytes},
    {"/services/*/up",        kMaster, Handler::Services,   Read,      Change,    kReaders,  kLeader, kFileBytes},
    {"/services/*/handover",  kMaster, Handler::Services,   Read,      Change,    kReaders,  kLeader, kFileBytes},
    {"/services/*",           kMaster, Handler::Services,   Read,      Change,    kReaders,  kLeader, kCallBytes},

    {"/tasks/kill",           kMaster, Handler::Operators,  Change,    Change,    kTeams,    kLeader},
    {"/teardown",             kMaster, Handler::Operators,  Change,    Change,    kTeams,    kLeader, kCallBytes},
    {"/shutdown",             kMaster, Handler::Operators,  Change,    Change,    kAdmins,   kLeader, kCallBytes},
    {"/machine/down",         kMaster, Handler::Operators,  Change,    Change,    kAdmins,   kLeader, kCallBytes},
    {"/machine/up",           kMaster, Handler::Operators,  Change,    Change,    kAdmins,   kLeader, kCallBytes},
    {"/reserve",              kMaster, Handler::Operators,  Change,    Change,    kAdmins,   kLeader, kCallBytes},
    {"/unreserve",            kMaster, Handler::Operators,  Change,    Change,    kAdmins,   kLeader, kCallBytes},
    {"/create-volumes",       kMaster, Handler::Operators,  Change,    Change,    kAdmins,   kLeader, kCallBytes},
    {"/destroy-volumes",      kMaster, Handler::Operators,  Change,    Change,    kAdmins,   kLeader, kCallBytes},
    {"/quota/*",              kMaster, Handler::Operators,  Change,    Change,    kAdmins,   kLeader, kCallBytes},
    {"/quota",                kMaster, Handler::Operators,  Read,      Change,    kReaders,  kLeader, kCallBytes},
    {"/weights",              kMaster, Handler::Operators,  Read,      Change,    kReaders,  kLeader, kCallBytes},
    {"/maintenance/schedule", kMaster, Handler::Operators,  Read,      Change,    kReaders,  kLeader, kCallBytes},
    {"/acls",                 kMaster, Handler::Operators,  Read,      Change,    kAdmins,   kLeader, kCallBytes},
    {"/rate-limits",          kMaster, Handler::Operators,  Read,      Change,    kAdmins,   kLeader, kCallBytes},
    {"/whitelist",            kMaster, Handler::Operators,  Read,      Change,    kAdmins,   kLeader, kCallBytes},
    {"/maintenance/status",   kMaster, Handler::Operators,  Read,      Read,      kReaders,  kLeader},
    {"/why",                  kMaster, Handler::Operators,  Read,      Read,      kReaders,  kLeader},

    {"/health",               kMaster, Handler::Pages,      Nothing,   Nothing,   kAnyone,   kEachMaster},
    {"/healthz",              kMaster, Handler::Pages,      Nothing,   Nothing,   kAnyone,   kEachMaster},
    {"/readyz",               kMaster, Handler::Pages,      Nothing,   Nothing,   kAnyone,   kEachMaster},
    {"/leaderz",              kMaster, Handler::Pages,      Nothing,   Nothing,   kAnyone,   kEachMaster},
    {"/version",              kMaster, Handler::Pages,      Nothing,   Nothing,   kAnyone,   kEachMaster},
    {"/metrics",              kMaster, Handler::Pages,      Read,      Read,      kScrapers, kEachMaster},
    {"/metrics/snapshot",     kMaster, Handler::Pages,      Read,      Read,      kScrapers, kEachMaster},
    {"/state",                kMaster, Handler::Pages,      Read,      Read,      kReaders,  kLeader},
    {"/state-summary",        kMaster, Handler::Pages,      Read,      Read,      kReaders,  kLeader},
    {"/summary",              kMaster, Handler::Pages,      Read,      Read,      kReaders,  kLeader},
    {"/slaves",               kMaster, Handler::Pages,      Read,      Read,      kReaders,  kLeader},
    {"/frameworks",           kMaster, Handler::Pages,      Read,      Read,      kReaders,  kLeader},
    {"/tasks",                kMaster, Handler::Pages,      Read,      Read,      kReaders,  kLeader},
    {"/roles",                kMaster, Handler::Pages,      Read,      Read,      kReaders,  kLeader},
    {"/timeline",             kMaster, Handler::Pages,      Read,      Read,      kReaders,  kLeader},
    {"/redirect",             kMaster, Handler::Pages,      Read,      Read,      kReaders,  kLeader},
    {"/registrar(1)/registry", kMaster, Handler::Pages,     Read,      Read,      kAdmins,   kLeader},
    {"/flags",                kMaster, Handler::Pages,      Read,      Read,      kAdmins,   kEachMaster},
    {"/files/*",              kMaster, Handler::Pages,      Read,      Read,      kAdmins,   kEachMaster},
    {"/log",                  kMaster, Handler::Pages,      Read,      Read,      kAdmins,   kLeader},
    {"/slave/log",            kMaster, Handler::Pages,      Read,      Read,      kAdmins,   kLeader},
    {"/logging/toggle",       kMaster, Handler::Pages,      LogLevel,  LogLevel,  kAdmins,   kEachMaster},
    {"/masters",              kMaster, Handler::Reports,    Read,      Read,      kReaders,  kEachMaster},
    {"/abilities",            kMaster, Handler::Reports,    Read,      Read,      kReaders,  kLeader},
    {"/conditions",           kMaster, Handler::Reports,    Read,      Read,      kViewers,  kEachMaster},

    {"/",                     kMaster, Handler::Web,        Read,      Read,      kReaders,  kLeader},
    {"/app/*",                kMaster, Handler::Web,        Read,      Read,      kReaders,  kLeader},
    {"/assets/*",             kMaster, Handler::Web,        Read,      Read,      kReaders,  kLeader},
    {"/static/*",             kMaster, Handler::Web,        Read,      Read,      kReaders,  kLeader},
    {"/agents/*",             kMaster, Handler::Web,        Read,      Read,      kTeams,    kLeader},

    // The following routes exist only in a cluster with accounts. Without accounts they are unknown
    // pages, which need the Read right.
    {"/authority",            kMaster, Handler::Accounts,   Read,      Read,      kAnyone,   kEachMaster},
    {"/accounts/login",       kMaster, Handler::Accounts,   Read,      Read,      kAnyone,   kLeader},
    {"/machines/join",        kMaster, Handler::Accounts,   Read,      Read,      kAnyone,   kLeader},
    {"/accounts/self",        kMaster, Handler::Accounts,   Read,      Read,      kScrapers, kLeader},
    {"/accounts/logout",      kMaster, Handler::Accounts,   Read,      Read,      kScrapers, kLeader},
    {"/accounts/ticket",      kMaster, Handler::Accounts,   Read,      Read,      kReaders,  kLeader},
    {"/machines",             kMaster, Handler::Accounts,   Read,      Read,      kViewers,  kLeader},
    {"/machines/renew",       kMaster, Handler::Accounts,   Read,      Read,      kMachines, kLeader},
    {"/machines/reach",       kMaster, Handler::Accounts,   Read,      Read,      kMachines, kLeader},
    {"/machines/leave",       kMaster, Handler::Accounts,   Read,      Read,      kMachines, kLeader},
    {"/machines/member",      kMaster, Handler::Accounts,   Read,      Read,      bit_of(Role::Master), kLeader},
    {"/machines/remove",      kMaster, Handler::Accounts,   Read,      Read,      kAdmins,   kLeader},
    {"/accounts",             kMaster, Handler::Accounts,   Read,      Read,      kAdmins,   kLeader},
    {"/accounts/*",           kMaster, Handler::Accounts,   Read,      Read,      kAdmins,   kLeader},

    // The routes of agents. An agent restricts a team to the team's own tasks later, when the
    // handler looks up a file path or a container.
    {"/api/v1/executor",      kAgent,  Handler::Executors,  OwnSecret, OwnSecret, kAnyone,   false, kLaunchBytes},
    {"/data/archive",         kAgent,  Handler::Transfers,  OwnSecret, OwnSecret, kAnyone},
    {"/api/v1",               kAgent,  Handler::Calls,      ByCall,    ByCall,    kTeams,    false, kCallBytes},
    {"/health",               kAgent,  Handler::Pages,      Nothing,   Nothing,   kAnyone},
    {"/healthz",              kAgent,  Handler::Pages,      Nothing,   Nothing,   kAnyone},
    {"/readyz",               kAgent,  Handler::Pages,      Nothing,   Nothing,   kAnyone},
    {"/version",              kAgent,  Handler::Pages,      Nothing,   Nothing,   kAnyone},
    {"/metrics",              kAgent,  Handler::Pages,      Read,      Read,      kScrapers},
    {"/metrics/snapshot",     kAgent,  Handler::Pages,      Read,      Read,      kScrapers},
    {"/files/read",           kAgent,  Handler::Pages,      Read,      Read,      kTeams},
    {"/files/browse",         kAgent,  Handler::Pages,      Read,      Read,      kTeams},
    {"/files/download",       kAgent,  Handler::Pages,      Read,      Read,      kTeams},
    {"/containers",           kAgent,  Handler::Pages,      Read,      Read,      kViewers},
    {"/monitor/statistics",   kAgent,  Handler::Pages,      Read,      Read,      kViewers},
    {"/volumes",              kAgent,  Handler::Pages,      Read,      Read,      kViewers},
    {"/state",                kAgent,  Handler::Pages,      Read,      Read,      kAdmins},
    {"/flags",                kAgent,  Handler::Pages,      Read,      Read,      kAdmins},
    {"/files/debug",          kAgent,  Handler::Pages,      Read,      Read,      kAdmins},
    {"/slave/log",            kAgent,  Handler::Pages,      Read,      Read,      kAdmins},
    {"/logging/toggle",       kAgent,  Handler::Pages,      LogLevel,  LogLevel,  kAdmins},
});
// clang-format on

constexpr Route kUnknownOfMaster{.server = kMaster, .needs_leader = true};
constexpr Route kUnknownOfAgent{.server = kAgent};

const Route* find_row(Server server, std::string_view path) {
  const auto* const found = std::ranges::find_if(kRoutes, [&](const Route& row) {
    if (row.server != server) return false;
    const std::size_t star = row.path.find('*');
    if (star == std::string_view::npos) return path == row.path;
    return path.size() + 1 >= row.path.size() && path.starts_with(row.path.substr(0, star)) &&
           path.ends_with(row.path.substr(star + 1));
  });
  return found == kRoutes.end() ? nullptr : found;
}

// Returns the row for `path`, or null. Routes of the handlers Pages and Operators also match with
// the suffix `.json`.
const Route* find_row_or_alias(Server server, std::string_view path) {
  constexpr std::string_view kSuffix = ".json";
  if (const Route* const row = find_row(server, path); row != nullptr || !path.ends_with(kSuffix))
    return row;
  const Route* const row = find_row(server, path.substr(0, path.size() - kSuffix.size()));
  const bool has_alias =
      row != nullptr && (row->handler == Handler::Pages || row->handler == Handler::Operators);
  return has_alias ? row : nullptr;
}

const Route* find_for_server(Server server, std::string_view path) {
  constexpr int kSegmentsMax = 2;  // No page has a path with more segments than this.
  if (const Route* const row = find_row_or_alias(server, path)) return row;
  const Route* page = nullptr;
  std::size_t end = 0;
  for (int i = 0; i < kSegmentsMax && (end = path.find('/', end + 1)) != std::string_view::npos;
       ++i) {
    const Route* const row = find_row_or_alias(server, path.substr(0, end));
    if (row != nullptr && row->handler == Handler::Pages) page = row;
  }
  return page;
}

}  // namespace

bool Route::admits(std::optional<Role> role) const {
  return roles == kAnyone || role == Role::Admin || (role && (roles & bit_of(*role)) != 0);
}

std::span<const Route> all_routes() { return kRoutes; }

const Route& find_route(Server server, std::string_view request_path) {
  const std::string_view path = canonical_path(request_path);
  const bool names_agent = server == kAgent || request_path.starts_with("/slave(");
  const Route* row = names_agent ? find_for_server(kAgent, path) : nullptr;
  if (row == nullptr && server == kMaster) row = find_for_server(kMaster, path);
  if (row != nullptr) return *row;
  // If masters have no such page, the first agent in this process serves it.
  row = request_path.starts_with("/master/") ? nullptr : find_for_server(kAgent, path);
  if (row != nullptr && row->handler == Handler::Pages) return *row;
  return names_agent ? kUnknownOfAgent : kUnknownOfMaster;
}

std::string_view canonical_path(std::string_view request_path) {
  std::string_view path = request_path;
  if (path.starts_with("/master/") || path.starts_with("/slave(")) {
    path.remove_prefix(std::min(path.find('/', 1), path.size()));
  }
  while (path.size() > 1 && path.ends_with('/')) path.remove_suffix(1);
  return path;
}

std::string decode_path(std::string_view path) {
  constexpr std::size_t kEscapeBytes = 3;
  std::string plain;
  while (!path.empty()) {
    const std::string meant = path[0] == '%' ? percent_decoded(path.substr(0, kEscapeBytes)) : "";
    const bool decoded =
        meant.size() == 1 && (std::isalnum(static_cast<unsigned char>(meant[0])) != 0 ||
                              meant.find_first_of("()-_.~") == 0);
    plain += decoded ? meant[0] : path[0];
    path.remove_prefix(decoded ? kEscapeBytes : 1);
  }
  return plain;
}

}  // namespace meseta::accounts
