// volumes_page() produces an agent's page `/volumes`, which lists its persistent volumes.
//
//     {"volumes": [{"id": "data", "role": "eng", "path": "/var/...", "size_bytes": 1048576,
//                   "used_bytes": 4096, "shared": false, "state": "ready"}]}
#pragma once

#include "backends/linux/containers/volumes/local_volumes.hpp"
#include "backends/linux/daemon/pages/disk_page.hpp"
#include "engine/authorizer/authorizer.hpp"

namespace meseta {

// Returns the page for the agent with the index `agent`. It lists only the volumes whose role the
// approver `roles` permits.
[[nodiscard]] PendingPage volumes_page(const LocalVolumes& volumes, std::size_t agent,
                                       Approver roles);

}  // namespace meseta
