// Rights describes what one account may do. Everything that is not granted here is denied.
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
  // Reads metrics. Agents see the secret of such an account, so it must have no other rights.
  Metrics,
  Team,  // Deploys services, runs frameworks, or both.
  Agent,
  Master,
};

[[nodiscard]] std::string_view name_of(Role role);
[[nodiscard]] std::optional<Role> role_named(std::string_view name);
[[nodiscard]] inline bool is_machine(Role role) {
  return role == Role::Agent || role == Role::Master;
}

struct Rights {
  // The maximum number of entries in each list of this struct.
  static constexpr std::size_t kNamesMax = 100;

  Role role = Role::Viewer;
  // All the following fields apply only to the role Team.
  Names namespaces;
  Names roles;  // The resource roles that the team's frameworks may use.
  Names users;  // The Unix users that the team's tasks may run as if they have no image.
  // The host paths that the team may mount. Only exact matches are allowed, because inside a
  // granted path the team could create a symbolic link to any other path.
  Names host_paths;
  Names networks;
  bool privileged = false;
  // True if these rights come from the --teams flag, and not from an account.
  bool from_teams_flag = false;
  Names ports;                   // The ports that the team may publish, for both TCP and UDP.
  bool private_network = false;  // True if all of the team's tasks must run in the private network.

  // Returns true if the team may use the resource role `name`. A team may use the roles in `roles`,
  // the roles named after its namespaces, and all their subroles. A team with a namespace may also
  // use `*`.
  [[nodiscard]] bool has_role(std::string_view name) const;

  friend bool operator==(const Rights&, const Rights&) = default;
};

[[nodiscard]] bool has_name(const Names& names, std::string_view name);

// Checks that `rights` is valid. An error message names the flag of `meseta account add` that is
// wrong.
[[nodiscard]] Result<void> validate(const Rights& rights);
// Returns a short description for users, such as `deploys shop; users www-data`.
[[nodiscard]] std::string describe_rights(const Rights& rights);
// Returns the command that gives an account exactly these rights, quoted for a shell.
[[nodiscard]] std::string command_for(const std::string& name, const Rights& rights);
// Returns the grants that `before` has and `after` lacks. Each entry is a flag with its values,
// such as `--users www-data`.
[[nodiscard]] Names lost_grants(const Rights& before, const Rights& after);

// Writes the fields of `rights` into the JSON object that is currently open in `json`.
void write_rights(const Rights& rights, JsonWriter& json);
[[nodiscard]] Result<Rights> rights_in(Json object);
// Parses the rights of one principal in the JSON of the --teams flag. An error message begins with
// the invalid key.
[[nodiscard]] Result<Rights> team_rights_in(Json object);
void write_names(std::string_view key, const Names& names, JsonWriter& json);

}  // namespace meseta::accounts
