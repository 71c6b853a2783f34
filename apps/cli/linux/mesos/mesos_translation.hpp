// MesosTranslation holds the Meseta flags that correspond to the settings of a Mesos daemon.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/flags/flags.hpp"
#include "cli/linux/mesos/mesos_settings.hpp"

namespace meseta::cli {

struct MesosTranslation {
  // The translated flags, with their Meseta names. Each flag appears only once.
  MesosSettings flags;
  std::vector<std::string> warnings;
  // The --zk setting, if --quorum=1 was also given. It is not in `flags`, because the content of
  // the work folder decides whether it is used.
  std::optional<MesosSetting> zk_of_only_master;
};

// Translates Mesos settings to Meseta flags. Flags that exist only in Meseta are passed through
// unchanged. The error has one line for each refused setting, so that the user can fix all of them
// at once.
[[nodiscard]] Result<MesosTranslation> translate_mesos(MesosDaemon daemon, const CommandLine& line,
                                                       const MesosSettings& settings);

}  // namespace meseta::cli
