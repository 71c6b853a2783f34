// with_log_limit() limits the size of the Docker engine's own copy of a container's output. The
// output is also written to the sandbox, so the engine's copy is needed only while meseta-docker
// has lost its connection to the engine.
#pragma once

#include <string>

#include "backends/linux/containers/containerizers/docker/engine.hpp"

namespace meseta::docker {

// Returns `request` with a size limit for the log if the log driver is `json-file`, the only driver
// whose log grows without bound. A limit that the task's parameters set is kept.
[[nodiscard]] Result<std::string> with_log_limit(const std::string& request, DockerEngine& engine);

}  // namespace meseta::docker
