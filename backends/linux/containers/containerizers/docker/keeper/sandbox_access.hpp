// Opens the sandbox, which is the working folder, and the fetched files to the container's user.
//
// Root makes that user their owner. Others cannot, and add the user to their access lists (acl(5)).
#pragma once

#include "backends/linux/containers/init/privileges.hpp"
#include "engine/base/result.hpp"

namespace meseta::docker {

// Changes only what belongs to `owner`, and follows neither links nor mounts.
[[nodiscard]] Result<void> open_sandbox_to(const init::Ids& user, uid_t owner);

}  // namespace meseta::docker
