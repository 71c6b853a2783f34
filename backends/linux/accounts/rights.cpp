#include "backends/linux/accounts/rights.hpp"

#include <algorithm>
#include <array>
#include <filesystem>

#include "engine/base/try.hpp"
#include "engine/resources/role.hpp"
#include "engine/resources/text_cursor.hpp"
#include "model/reader/services_file.hpp"
#include "text/shell_word.hpp"

namespace meseta::accounts {

namespace {

constexpr std::array<std::string_view, 6> kRoleNames{"admin", "viewer", "metrics",
                                                     "team",  "agent",  "master"};
constexpr std::size_t kGrantedBytesMax = 1'024;

Result<void> check_host_user(const std::string& name) {
  if (name != "root") return {};
  return refuse(
      "running as root on the machines needs --privileged; tasks that run in an image do not need "
      "a user");
}

Result<void> check_host_path(const std::string& path) {
  if (path.starts_with('/') && !path.ends_with('/') &&
      std::filesystem::path(path).lexically_normal().string() == path) {
    return {};
  }
  return refuse(quote_input(path) + ": expected an absolute path such as /srv/shop");
}

Result<void> check_granted_port(const std::string& text) {
  const auto port = read_number(text).value_or(0);
  if (port > 0 && port <= UINT16_MAX && std::to_string(port) == text) return {};
  return refuse(quote_input(text) + ": expected a port from 1 to 65535");
}

struct GrantedList {
  Names Rights::*names;
  const char* key;
  const char* flag;
  const char* label;
  Result<void> (*check)(const std::string&);
};

constexpr std::array<GrantedList, 6> kGrantedLists{{
    {&Rights::namespaces, "namespaces", "--deploy", "deploys", check_namespace},
    {&Rights::roles, "roles", "--roles", "roles",
     [](const std::string& role) { return validate_role(role); }},
    {&Rights::users, "users", "--users", "users", check_host_user},
    {&Rights::host_paths, "host_paths", "--host-paths", "host paths", check_host_path},
    {&Rights::networks, "networks", "--networks", "networks",
     [](const std::string&) { return Result<void>(); }},
    {&Rights::ports, "ports", "--ports", "ports", check_granted_port},
}};

Result<void> check_granted(const GrantedList& list, const Names& names) {
  if (names.size() > Rights::kNamesMax)
    return refuse("expected at most " + std::to_string(Rights::kNamesMax) + " names");
  for (const std::string& name : names) {
    const bool is_plain = std::ranges::none_of(name, [](unsigned char c) { return c <= ' '; });
    if (name.empty() || name.size() > kGrantedBytesMax || !is_plain)
      return refuse(quote_input(name) + ": expected a name without spaces");
    TRY(list.check(name));
  }
  return {};
}

}  // namespace

std::string_view name_of(Role role) { return kRoleNames.at(static_cast<std::size_t>(role)); }

std::optional<Role> role_named(std::string_view name) {
  const auto* const found = std::ranges::find(kRoleNames, name);
  if (found == kRoleNames.end()) return std::nullopt;
  return static_cast<Role>(found - kRoleNames.begin());
}

bool has_name(const Names& names, std::string_view name) {
  return std::ranges::find(names, name) != names.end();
}

bool Rights::has_role(std::string_view name) const {
  const auto holds = [name](const std::string& own) {
    return name.starts_with(own) && (name.size() == own.size() || name[own.size()] == '/');
  };
  if (name == "*" && !namespaces.empty()) return true;
  return std::ranges::any_of(roles, holds) || std::ranges::any_of(namespaces, holds);
}

Result<void> validate(const Rights& rights) {
  if (rights.role != Role::Team) {
    if (rights == Rights{.role = rights.role}) return {};
    return refuse("--" + std::string(name_of(rights.role)) +
                  " cannot be combined with other rights");
  }
  if (rights.namespaces.empty() && rights.roles.empty())
    return refuse("expected one of --deploy, --roles, --admin, --viewer or --metrics");
  for (const GrantedList& list : kGrantedLists) {
    const auto valid = check_granted(list, rights.*list.names);
    if (!valid) return refuse(std::string(list.flag) + ": " + valid.error().message);
  }
  return {};
}

std::string describe_rights(const Rights& rights) {
  if (rights.role != Role::Team) return std::string(name_of(rights.role));
  Names parts;
  for (const GrantedList& list : kGrantedLists) {
    const Names& names = rights.*list.names;
    if (!names.empty()) parts.push_back(std::string(list.label) + " " + join_texts(names, ","));
  }
  if (rights.privileged) parts.emplace_back("privileged");
  if (rights.private_network) parts.emplace_back("only in the private network");
  return join_texts(parts, "; ");
}

std::string command_for(const std::string& name, const Rights& rights) {
  Names words{"account", "add", name};
  if (rights.role != Role::Team) words.push_back("--" + std::string(name_of(rights.role)));
  for (const GrantedList& list : kGrantedLists) {
    const Names& names = rights.*list.names;
    if (!names.empty()) words.insert(words.end(), {list.flag, join_texts(names, ",")});
  }
  if (rights.private_network) words.emplace_back("--private-network");
  if (rights.privileged) words.emplace_back("--privileged");
  return "meseta" + shell_words(words);
}

Names lost_grants(const Rights& before, const Rights& after) {
  Names lost;
  for (const GrantedList& list : kGrantedLists) {
    Names names = before.*list.names;
    std::erase_if(names,
                  [&](const std::string& name) { return has_name(after.*list.names, name); });
    if (!names.empty()) lost.push_back(std::string(list.flag) + " " + join_texts(names, ","));
  }
  if (before.privileged && !after.privileged) lost.emplace_back("--privileged");
  return lost;
}

void write_names(std::string_view key, const Names& names, JsonWriter& json) {
  json.key(key).open_array(JsonWriter::Shape::Flat);
  for (const std::string& name : names) json.text(name);
  json.close();
}

void write_rights(const Rights& rights, JsonWriter& json) {
  json.key("role").text(name_of(rights.role));
  for (const GrantedList& list : kGrantedLists) {
    if (!(rights.*list.names).empty()) write_names(list.key, rights.*list.names, json);
  }
  if (rights.privileged) json.key("privileged").boolean(true);
  if (rights.private_network) json.key("private_network").boolean(true);
}

Result<Rights> rights_in(Json object) {
  const auto role = role_named(text_in(object, "role"));
  if (!role) return refuse("role: expected admin, viewer, metrics or team");
  Rights rights{.role = *role,
                .privileged = is_set(object, "privileged"),
                .private_network = is_set(object, "private_network")};
  for (const GrantedList& list : kGrantedLists) {
    if (json_at(object, list.key) && !has_list(object, list.key))
      return refuse(std::string(list.key) + ": expected a list of strings");
    rights.*list.names = texts_in(object, list.key);
  }
  return rights;
}

Result<Rights> team_rights_in(Json object) {
  Rights rights{.role = Role::Team, .from_teams_flag = true};
  if (!object.is_object()) return refuse("expected an object such as {\"namespaces\": [\"shop\"]}");
  for (const auto& [key, value] : members_in(object, "")) {
    if (key == "limit") continue;  // The key `limit` is parsed by read_limit().
    if (key == "privileged" || key == "private_network") {
      bool& field = key == "privileged" ? rights.privileged : rights.private_network;
      if (value.get(field) != simdjson::SUCCESS) return refuse(key + ": expected true or false");
      continue;
    }
    const auto* const list = std::ranges::find(kGrantedLists, key, &GrantedList::key);
    if (list == kGrantedLists.end()) {
      return refuse(quote_input(key) +
                    ": expected namespaces, roles, users, host_paths, networks, ports, privileged, "
                    "private_network or limit");
    }
    const auto is_text = [](Json one) { return one.is_string(); };
    if (!value.is_array() || (key != "ports" && !std::ranges::all_of(list_in(value, ""), is_text)))
      return refuse(key + ": expected a list of strings");
    for (const Json item : list_in(value, "")) (rights.*list->names).push_back(value_text(item));
    const auto valid = check_granted(*list, rights.*list->names);
    if (!valid) return refuse(key + ": " + valid.error().message);
  }
  return rights;
}

}  // namespace meseta::accounts
