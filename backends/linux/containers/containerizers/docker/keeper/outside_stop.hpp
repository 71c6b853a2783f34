// An outside stop is one that the agent has not asked for, such as `docker stop` or a shutdown of
// the engine. Many programs then exit with 0, although they have not done their work.
#pragma once

#include <string>

#include "backends/linux/containers/containerizers/docker/engine.hpp"

namespace meseta::docker {

// Returns the present time in the form in which the engine compares it with its own times.
[[nodiscard]] std::string engine_time();

// Returns true unless the engine confirms that it has not stopped the container, which has just
// exited. `engine_was_away` is true if the exit was found only after a connection had broken.
[[nodiscard]] bool may_have_been_stopped(DockerEngine engine, const std::string& container,
                                         bool engine_was_away);

}  // namespace meseta::docker
