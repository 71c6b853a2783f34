// These functions use an access control list (acl(5)) to let specific users traverse a folder that
// they do not own.
//
// The tasks of a task group have their sandboxes inside the sandbox of their executor. The agent
// owns the executor's sandbox, because otherwise one task could put files there that another task
// mistakes for its own. The tasks' users are on the list, and may only traverse that folder. All
// other users are kept out, because the folders that the tasks share inside it are open to
// everyone.
#pragma once

#include <set>
#include <string>

namespace meseta {

// Allows the user `uid` to traverse `folder`. Not thread-safe. On a file system without access
// control lists, the folder stays closed, and a task can only use its working directory.
void allow_traversal(const std::string& folder, unsigned uid);

// Returns the users on the access control list of `folder`, or an empty set if it has no list.
[[nodiscard]] std::set<unsigned> users_with_traversal(const std::string& folder);

}  // namespace meseta
