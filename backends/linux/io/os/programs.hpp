// These functions start the programs that set up and maintain a machine, such as daemons and system
// tools.
//
// Such a program inherits no environment variable that could set a flag (MESETA_*, MESOS_*,
// LIBPROCESS_* or ETCD_*), and is killed when this process exits.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta {

[[nodiscard]] std::string own_program();
// Returns the path of the program `name` in PATH, or an empty string if it is not found.
[[nodiscard]] std::string installed_program(const std::string& name);
// Works like installed_program(), but also searches /usr/sbin, which PATH often lacks, and
// /usr/bin.
[[nodiscard]] std::string system_program(const std::string& name);

// Starts a program whose output is appended to `log_file`, and returns its process id. The program
// runs in its own session, so that Ctrl-C does not reach it.
[[nodiscard]] Result<int> start_program(const std::vector<std::string>& words,
                                        const std::string& log_file);

struct ProgramRun {
  std::vector<std::string> arguments;
  std::string input = {};
  // The user to run the program as. If empty, it runs as the user of this process.
  std::string user = {};
  // If true, a failure is reported with the first line of the program's output instead of the last
  // line.
  bool error_in_first_line = false;
};
// Runs a program to completion, and returns its stdout and stderr combined. If the exit status is
// not 0, returns an error whose message is one line of that output, by default the last.
[[nodiscard]] Result<std::string> run_program(const ProgramRun& run);

[[nodiscard]] std::string last_line_of(std::string text);

}  // namespace meseta
