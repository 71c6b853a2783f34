// DockerBody collects the parts of the request that creates a Docker container.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "backends/linux/containers/containerizers/docker/json_object.hpp"

namespace meseta {

struct DockerBody {
  JsonObject top;
  JsonObject host;    // The request's object `HostConfig`.
  JsonObject log;     // The request's object `HostConfig.LogConfig`.
  JsonObject health;  // The request's object `Healthcheck`.
  // The entries of `HostConfig.Ulimits` as JSON, by name.
  std::map<std::string, std::string> limits;
  // Extra instructions for meseta-docker, each as `NAME=VALUE`. See keeper_protocol.hpp.
  std::vector<std::string> orders;
  std::string sandbox;  // The path of the container's sandbox on the host.

  // Sets the ulimit `name`. A value of -1 means unlimited.
  void set_limit(const std::string& name, std::int64_t soft, std::int64_t hard);
  void add_order(const std::string& name, const std::string& value);
  // Records that `parameter` needs version 1.`minor` of the Docker API. An older engine would
  // silently ignore the parameter, so the launch fails there instead.
  void require_version(int minor, const std::string& parameter);

  // Returns the body for POST /containers/create.
  [[nodiscard]] std::string text() const;
};

}  // namespace meseta
