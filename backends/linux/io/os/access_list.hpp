// An access list (acl(5)) is which users may traverse a folder that they do not own.
//
// Tasks of a group have their sandboxes in the sandbox of their executor. The agent owns that one:
// otherwise one task could put files there that another takes for its own. All others are kept out,
// since the folders that the tasks share in there are open to everyone. The listed users may only
// traverse the folder.
#pragma once

#include <set>
#include <string>

namespace meseta {

// Adds the user to the list. Not thread-safe. On a file system without access lists the folder
// stays closed, and a task can only use its working directory.
void allow_traversal(const std::string& folder, unsigned uid);

// Empty if the folder has no list.
[[nodiscard]] std::set<unsigned> users_with_traversal(const std::string& folder);

}  // namespace meseta
