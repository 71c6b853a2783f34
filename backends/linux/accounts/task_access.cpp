#include "backends/linux/accounts/task_access.hpp"

#include <algorithm>
#include <array>

#include "engine/resources/text_cursor.hpp"
#include "text/readable.hpp"

namespace meseta::accounts {

namespace {

struct MissingGrant {
  // What needs the grant. The error message continues with "needs a grant from an admin".
  std::string what;
  const char* key;  // The key in the --teams flag that gives this grant.
};

// Returns true for HTTP and FTP URIs. Other URIs need privileges, because the fetcher runs on the
// host, where other schemes read the host's files or start its programs.
bool is_remote(const std::string& uri) {
  return std::ranges::any_of(std::array{"http://", "https://", "ftp://", "ftps://"},
                             [&](const char* scheme) { return uri.starts_with(scheme); });
}

std::string describe_user(const Rights& rights, const std::string& user) {
  if (rights.users.empty()) return "a command without an image runs directly on the machine, which";
  return "without an image, the account can run tasks only as " + join_texts(rights.users, " or ") +
         "; specify such a user or an image, because running as " + quote_input(user);
}

// Returns the grants that `task` needs and `rights` lacks, and adds these grants to `wanted`.
std::vector<MissingGrant> find_missing(const Rights& rights, const TaskAccess& task,
                                       Rights& wanted) {
  std::vector<MissingGrant> missing;
  const auto need = [&](Names Rights::*list, const std::string& name, MissingGrant grant) {
    if (has_name(wanted.*list, name)) return;
    (wanted.*list).push_back(name);
    missing.push_back(std::move(grant));
  };
  const auto need_privileges = [&](const std::string& what) {
    wanted.privileged = true;
    missing.push_back({what, "privileged"});
  };
  for (const std::string& user : task.users) {
    if (user == "root") {
      need_privileges(
          rights.users.empty()
              ? "a command that specifies neither an image nor another user runs as root, which"
              : describe_user(rights, user));
    } else {
      need(&Rights::users, user, {describe_user(rights, user), "users"});
    }
  }
  for (const std::string& path : task.host_paths) {
    need(&Rights::host_paths, path.substr(0, path.find_last_not_of('/') + 1),
         {"volumes: the host path " + quote_input(path), "host_paths"});
  }
  for (const std::string& what : task.privileges) need_privileges(what);
  if (!std::ranges::all_of(task.uris, is_remote))
    need_privileges("uris: a source other than an HTTP or FTP server");
  for (const std::string& name : task.networks)
    need(&Rights::networks, name, {"the network " + quote_input(name), "networks"});
  for (const std::string& port : task.ports)
    need(&Rights::ports, port, {"publish: the port " + port, "ports"});
  return missing;
}

// Returns true if `rights` can be expressed as flags of `meseta account add`. A name with a comma
// cannot, because the flag would split the name and grant something else.
bool can_be_granted(const Rights& rights) {
  const auto has_comma = [](const std::string& name) {
    return name.find(',') != std::string::npos;
  };
  return validate(rights) && std::ranges::none_of(rights.users, has_comma) &&
         std::ranges::none_of(rights.host_paths, has_comma) &&
         std::ranges::none_of(rights.networks, has_comma);
}

}  // namespace

Result<void> check_access(const std::string& name, const Rights& rights, const TaskAccess& task) {
  if (rights.private_network && !task.in_private_network) {
    return refuse(
        task.is_service_or_job
            ? "an admin has restricted this account to the private network; set `private_network: "
              "true` in the file, and do not use `network: host`"
            : "an admin has restricted this account to the private network, but this task does not "
              "use it; only services and jobs with `private_network: true` do");
  }
  if (is_unlimited(rights)) return {};
  Rights wanted = rights;
  const std::vector<MissingGrant> missing = find_missing(rights, task, wanted);
  if (missing.empty()) return {};
  const std::string needs = missing.front().what + " needs a grant from an admin";
  if (rights.from_teams_flag) return refuse(needs + ": " + missing.front().key + " in --teams");
  if (!can_be_granted(wanted)) return refuse(needs + ", but only --privileged covers such a name");
  return refuse(needs + ": `" + command_for(name, wanted) + "`");
}

}  // namespace meseta::accounts
