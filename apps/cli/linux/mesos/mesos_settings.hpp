// MesosSettings holds the flags of a Mesos daemon, collected from the command line, files and
// environment variables.
//
// Each read function appends its settings. If a flag is set in several places, the first setting
// takes precedence.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "cli/flags/mesos_flags.hpp"
#include "engine/base/result.hpp"

namespace meseta::cli {

struct MesosSetting {
  std::string name;  // The flag's name as it was given, without the prefixes `--` and `no-`.
  // The flag's value. A flag given without a value has `true`, or `false` in the `no-` form.
  std::string value;
  // The environment variable or file that the setting came from, or empty for the command line.
  std::string place;
};
using MesosSettings = std::vector<MesosSetting>;

// Parses arguments of the forms `--name=value`, `--name` and `--no-name`, and appends them to `to`.
[[nodiscard]] Result<void> read_mesos_arguments(std::span<const std::string> arguments,
                                                MesosSettings& to);

// Reads the configuration that the Mesos packages keep in the folder `etc`: a subfolder with one
// file per flag, and shell scripts in the subfolder `default`. The scripts are executed, and the
// variables that they define are set in this process's environment.
[[nodiscard]] Result<void> read_mesos_files(MesosDaemon daemon, const std::string& etc,
                                            MesosSettings& to);

// Appends a setting for each MESOS_ or LIBPROCESS_ environment variable that corresponds to a known
// Mesos flag, and removes these variables from this process's environment.
[[nodiscard]] Result<void> take_mesos_variables(MesosDaemon daemon, MesosSettings& to);

// Runs `script` in bash with `argument` as $1, and returns its standard output. Returns an error if
// the script fails.
[[nodiscard]] Result<std::string> output_of_script(const std::string& script,
                                                   const std::string& argument = {});

}  // namespace meseta::cli
