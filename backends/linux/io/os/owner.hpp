// Owner is the user, the group and the other groups that a task's processes and files belong to.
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

// None if `user` is empty or the user of this process. An error if the user is unknown, or is
// another one and this process is not root. Can block, since a remote directory service may be
// asked.
[[nodiscard]] Result<std::optional<Owner>> owner_of(const std::string& user);

// False also if the users cannot be read. Can block, as owner_of().
[[nodiscard]] bool is_unknown_user(const std::string& user);

// The name of the user; the number if it has no name.
[[nodiscard]] std::string user_name(unsigned uid);
// The user of this process.
[[nodiscard]] std::string own_user();

// `uid:gid:group,...`, or `-`.
[[nodiscard]] std::string to_string(const std::optional<Owner>& owner);

}  // namespace meseta
