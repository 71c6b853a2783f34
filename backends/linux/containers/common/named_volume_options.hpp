// NamedVolumeOptions say how an agent provides volumes of the type DOCKER_VOLUME.
#pragma once

#include <string>

#include "engine/base/time.hpp"

namespace meseta {

struct NamedVolumeOptions {
  std::string plugin_folders = "/run/docker/plugins:/etc/docker/plugins:/usr/lib/docker/plugins";
  Duration plugin_timeout = minutes(2);  // The timeout for each call to a volume plugin.
  // If true, the user of the task's program becomes the owner of the folder that a plugin provides.
  bool chown = false;
  // The `driver_options` that users other than root may set, separated by commas.
  std::string user_options = "size";
};

}  // namespace meseta
