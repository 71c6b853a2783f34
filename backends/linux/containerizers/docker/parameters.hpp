// apply_parameter() does for the Engine API what a flag of `docker run` does.
//
// Tasks name these flags in `DockerInfo.parameters`.
#pragma once

#include <string>

#include "backends/linux/containerizers/docker/json_object.hpp"
#include "engine/base/result.hpp"

namespace meseta {

// The body of POST /containers/create.
struct DockerBody {
  JsonObject top;
  JsonObject host;  // HostConfig.
  JsonObject log;   // HostConfig.LogConfig.

  [[nodiscard]] std::string text() const;
};

// `name` is that of the flag, without dashes. Refused: there is no such flag, it makes no sense for
// a task, or the value is invalid.
[[nodiscard]] Result<void> apply_parameter(const std::string& name, const std::string& value,
                                           DockerBody& body);

}  // namespace meseta
