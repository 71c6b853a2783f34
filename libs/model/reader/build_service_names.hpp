// build_service_names() reads the keys that say how a container resolves names: `extra_hosts`,
// `dns`, `dns_search` and `dns_options`.
#pragma once

#include "model/reader/builders.hpp"

namespace meseta {

// Reads the name resolution keys into `task.container`. `task.image` must already be set.
void build_service_names(const scenario::ServiceOrJob& from, bool has_namespace,
                         const Building& building, services::TaskSpec& task);

}  // namespace meseta
