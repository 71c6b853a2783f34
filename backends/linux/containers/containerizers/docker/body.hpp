// DockerBody is the request for a container while it is put together.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "backends/linux/containers/containerizers/docker/json_object.hpp"

namespace meseta {

struct DockerBody {
  JsonObject top;
  JsonObject host;                            // HostConfig.
  JsonObject log;                             // HostConfig.LogConfig.
  JsonObject health;                          // Healthcheck.
  std::map<std::string, std::string> limits;  // HostConfig.Ulimits, by name.
  std::vector<std::string> orders;            // See keeper_protocol.hpp.
  std::string sandbox;                        // On the host.

  // -1: no limit.
  void set_limit(const std::string& name, std::int64_t soft, std::int64_t hard);
  void order(const std::string& name, const std::string& value);
  // Engines before version 1.`minor` of the API would ignore what the parameter asks for.
  void need_version(int minor, const std::string& parameter);

  // The body of POST /containers/create.
  [[nodiscard]] std::string text() const;
};

}  // namespace meseta
