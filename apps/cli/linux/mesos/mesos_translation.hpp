// MesosTranslation is the flags of Meseta that stand for the settings of a daemon of Mesos.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/flags/flags.hpp"
#include "cli/linux/mesos/mesos_settings.hpp"

namespace meseta::cli {

struct MesosTranslation {
  MesosSettings flags;  // With the names of Meseta, each once.
  std::vector<std::string> warnings;
  // With --quorum=1. It is not among `flags`, as the work folder decides whether it counts.
  std::optional<MesosSetting> zk_of_only_master;
};

// Flags that only Meseta has pass as they are. The error has a line for each setting that is
// refused, so that all of them can be mended at once.
[[nodiscard]] Result<MesosTranslation> translate_mesos(MesosDaemon daemon, const CommandLine& line,
                                                       const MesosSettings& settings);

}  // namespace meseta::cli
