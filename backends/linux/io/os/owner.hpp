// Owner holds the user, the primary group and the supplementary groups to which a task's processes
// and files belong.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta {

struct Owner {
  unsigned uid = 0;
  unsigned gid = 0;
  std::vector<unsigned> groups;
};

// Looks up the owner for tasks that run as `user`. Returns nothing if `user` is empty or is the
// user of this process. Returns an error if the user is unknown, or if it is a different user and
// this process is not root. The call can block, because it may query a remote directory service.
[[nodiscard]] Result<std::optional<Owner>> owner_of(const std::string& user);

// Returns true if `user` does not exist. Returns false if the user exists or the user database
// cannot be read. The call can block, because it may query a remote directory service.
[[nodiscard]] bool is_unknown_user(const std::string& user);

// Returns the name of the user `uid`, or the number as text if the user has no name.
[[nodiscard]] std::string user_name(unsigned uid);
// Returns the name of this process's effective user.
[[nodiscard]] std::string own_user();

// Formats `owner` as `uid:gid:group,...`, or as `-` if there is no owner.
[[nodiscard]] std::string to_string(const std::optional<Owner>& owner);

}  // namespace meseta
