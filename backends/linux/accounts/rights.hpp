// Rights are what one account may do. Nothing else is allowed.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"
#include "text/json_writer.hpp"
#include "text/page_values.hpp"

namespace meseta::accounts {

using Names = std::vector<std::string>;

enum class Role : std::uint8_t {
  Admin,
  Viewer,
  Metrics,  // Agents see its secret, so it can have no other right.
  Team,     // A deployer, a framework, or both.
  Agent,
  Master,
};

[[nodiscard]] std::string_view name_of(Role role);
[[nodiscard]] std::optional<Role> role_named(std::string_view name);
[[nodiscard]] inline bool is_machine(Role role) {
  return role == Role::Agent || role == Role::Master;
}

struct Rights {
  static constexpr std::size_t kNamesMax = 100;  // Of each list.

  Role role = Role::Viewer;
  // All that follows is only for a team.
  Names namespaces;
  Names roles;  // Of its frameworks.
  Names users;  // Of the machines, for tasks without an image.
  // Only these very paths: below one, the team could make a link to any other.
  Names host_paths;
  Names networks;
  bool privileged = false;
  bool by_flag = false;          // They are those of --teams, not of an account.
  Names ports;                   // That it may publish, for TCP and UDP.
  bool private_network = false;  // All its tasks must be there.

  // Also the roles below, and the role that has the name of one of its namespaces.
  [[nodiscard]] bool has_role(std::string_view name) const;

  friend bool operator==(const Rights&, const Rights&) = default;
};

[[nodiscard]] bool has_name(const Names& names, std::string_view name);

// Errors begin with the flag of `meseta account add`.
[[nodiscard]] Result<void> validate(const Rights& rights);
// Such as `deploys shop; users www-data`.
[[nodiscard]] std::string described(const Rights& rights);
// Returns the command that gives an account exactly these rights, quoted for a shell.
[[nodiscard]] std::string command_for(const std::string& name, const Rights& rights);
// Returns the grants of `before` that `after` lacks, each as a flag with its names.
[[nodiscard]] Names lost_grants(const Rights& before, const Rights& after);

// As keys of an open object.
void write_rights(const Rights& rights, JsonWriter& json);
[[nodiscard]] Result<Rights> rights_in(Json object);
// Those of one principal in --teams. Errors begin with the key.
[[nodiscard]] Result<Rights> team_rights_in(Json object);
void write_names(std::string_view key, const Names& names, JsonWriter& json);

}  // namespace meseta::accounts
