// MesosSettings are the flags of a daemon of Mesos, from all places where they can be set.
//
// Each reader adds its settings at the end, and the first setting of a flag counts.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "cli/flags/mesos_flags.hpp"
#include "engine/base/result.hpp"

namespace meseta::cli {

struct MesosSetting {
  std::string name;   // As it was given, without `--` and `no-`.
  std::string value;  // `true` or `false` if it was given without one.
  std::string place;  // A variable or a file. Empty: the command line.
};
using MesosSettings = std::vector<MesosSetting>;

// `--name=value`, `--name` and `--no-name`.
[[nodiscard]] Result<void> read_mesos_arguments(std::span<const std::string> arguments,
                                                MesosSettings& to);

// What the packages of Mesos keep below `etc`: a folder with a file for each flag, and shell
// scripts in `default`. The scripts are run, and their variables are set in this process.
[[nodiscard]] Result<void> read_mesos_files(MesosDaemon daemon, const std::string& etc,
                                            MesosSettings& to);

// The variables for flags of the table. They are removed from this process.
[[nodiscard]] Result<void> take_mesos_variables(MesosDaemon daemon, MesosSettings& to);

// What bash prints for a script, which gets `argument` as $1. Refused: it fails.
[[nodiscard]] Result<std::string> output_of_script(const std::string& script,
                                                   const std::string& argument = {});

}  // namespace meseta::cli
