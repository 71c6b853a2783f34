// This file chooses where `mesos-master` keeps its registry. It uses the ZooKeeper in --zk, unless
// it is the only master and already has a registry in its work folder.
//
// Earlier releases used SQLite for `--zk=URL --quorum=1`. Such a master keeps using its SQLite
// registry until the registry is moved, and the ZooKeeper in its --zk need not exist.
#pragma once

#include <optional>

#include "cli/flags/flags.hpp"
#include "cli/linux/mesos/mesos_settings.hpp"

namespace meseta::cli {

// Sets --store in `flags` to `zk_of_only_master`, or warns that --zk is ignored. `flags` must
// already contain the values from all sources, such as files and environment variables.
[[nodiscard]] Result<void> choose_mesos_store(const CommandLine& line,
                                              const std::optional<MesosSetting>& zk_of_only_master,
                                              Flags& flags);

}  // namespace meseta::cli
