// The store of mesos-master is that of --zk, unless its only master has a registry in its folder.
//
// Earlier releases ran `--zk=URL --quorum=1` on SQLite. Such a master keeps its registry until that
// is moved, and its ZooKeeper need not exist.
#pragma once

#include <optional>

#include "cli/flags/flags.hpp"
#include "cli/linux/mesos/mesos_settings.hpp"

namespace meseta::cli {

// `flags` must have the values of all sources.
[[nodiscard]] Result<void> choose_mesos_store(const CommandLine& line,
                                              const std::optional<MesosSetting>& zk_of_only_master,
                                              Flags& flags);

}  // namespace meseta::cli
