// A volume rescue saves the files in the covered folders (covered_folders.hpp) of a service
// instance that an earlier release has started.
//
// The meseta-docker of that release removes the anonymous volumes together with the container. The
// Docker engine keeps a volume that another container uses, so the rescue creates a "holder" for
// each volume: a container that mounts the volume and never starts. When the instance has ended,
// the rescue copies each volume into the folder that it has covered, and removes the holder. If the
// copy fails, the holder and the volume are kept.
#pragma once

#include <string>

#include "backends/linux/containers/containerizers/docker/engine.hpp"

namespace meseta::docker {

// Runs the volume rescue for the container in the task folder `folder`, and returns the exit
// status. `notes` is the folder NOTES of keeper_protocol::kRescue. Several rescues of one container
// can run at the same time.
[[nodiscard]] int rescue_volumes(const std::string& folder, const std::string& notes);

// Returns an error if an unfinished volume rescue still has files in a Docker volume that will
// replace the folder `host_path`.
[[nodiscard]] Result<void> check_nothing_held(const std::string& host_path, DockerEngine& engine);

}  // namespace meseta::docker
