// grant_sandbox_access() gives a Docker container's user access to the sandbox and the fetched
// files. The sandbox is the working folder of this process.
//
// If this process is root, it makes that user the owner of the files. Otherwise it cannot change
// the owner, and adds the user to their access control lists (acl(5)).
#pragma once

#include "backends/linux/containers/init/privileges.hpp"
#include "engine/base/result.hpp"

namespace meseta::docker {

// Gives `user` access to the files in the sandbox that belong to `owner`. It follows no symbolic
// links and enters no mounts.
[[nodiscard]] Result<void> grant_sandbox_access(const init::Ids& user, uid_t owner);

}  // namespace meseta::docker
