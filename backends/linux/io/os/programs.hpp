// Programs are the processes that set up and look after a machine: daemons, and tools.
//
// They get no variable that sets a flag, and end when this process does.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta {

[[nodiscard]] std::string own_program();
// Its path. Empty: it is not installed.
[[nodiscard]] std::string installed_program(const std::string& name);
// The same, also in the folders for root's programs, which a PATH often lacks.
[[nodiscard]] std::string system_program(const std::string& name);

// In a session of its own, so that Ctrl-C does not reach it. Returns the process id.
[[nodiscard]] Result<int> start_program(const std::vector<std::string>& words,
                                        const std::string& log_file);

struct ProgramRun {
  std::vector<std::string> words;
  std::string input = {};
  std::string user = {};           // Empty: the own one.
  bool tells_cause_first = false;  // An error has the first line of its output, not the last.
};
// Returns its output. Unless the status is 0, an error has the last line of that.
[[nodiscard]] Result<std::string> run_program(const ProgramRun& run);

[[nodiscard]] std::string last_line_of(std::string text);

}  // namespace meseta
