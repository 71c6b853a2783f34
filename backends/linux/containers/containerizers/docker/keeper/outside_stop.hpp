// These functions detect that a Docker container was stopped without the agent asking for it, for
// example by `docker stop` or by a shutdown of the engine. Many programs then exit with code 0,
// although they have not finished their work.
#pragma once

#include <string>

#include "backends/linux/containers/containerizers/docker/engine.hpp"

namespace meseta::docker {

// Returns the current time as `SECONDS.NANOSECONDS`, the format of the Docker API's `since` and
// `until` parameters.
[[nodiscard]] std::string engine_time();

// Returns true if the Docker engine may have stopped `container`, which has just exited. The result
// is false only if the engine confirms that it has not. `engine_was_away` is true if the exit was
// noticed only after the connection to the engine had broken.
[[nodiscard]] bool may_have_been_stopped(DockerEngine engine, const std::string& container,
                                         bool engine_was_away);

}  // namespace meseta::docker
