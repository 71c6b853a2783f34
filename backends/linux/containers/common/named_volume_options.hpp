// NamedVolumeOptions say how an agent provides volumes of the type DOCKER_VOLUME.
#pragma once

#include <string>

#include "engine/base/time.hpp"

namespace meseta {

struct NamedVolumeOptions {
  std::string plugin_folders = "/run/docker/plugins:/etc/docker/plugins:/usr/lib/docker/plugins";
  Duration plugin_timeout = minutes(2);  // Of each call.
  bool chown = false;                    // The folder of a plugin goes to the program's user.
  // The `driver_options` that other users than root can set, separated by commas.
  std::string user_options = "size";
};

}  // namespace meseta
