#include "cli/flags/empty_variables.hpp"

#include <algorithm>
#include <array>
#include <cstdlib>

#include "cli/flags/exit_status.hpp"

namespace meseta::cli {

namespace {

constexpr std::array kDestructiveCommands{"down",
                                          "scale",
                                          "restart",
                                          "rollback",
                                          "kill",
                                          "teardown",
                                          "drain",
                                          "deactivate",
                                          "unreserve",
                                          "volumes resize",
                                          "volumes destroy",
                                          "maintenance schedule",
                                          "maintenance cancel",
                                          "maintenance down",
                                          "quota set",
                                          "quota remove",
                                          "weights set",
                                          "acls set",
                                          "rate-limits set",
                                          "whitelist set"};

bool is_set_but_empty(const char* variable) {
  const char* const value = std::getenv(variable);
  return value != nullptr && *value == '\0';
}

// Empty: no default takes the place of an empty variable.
std::string slip_in(const CommandLine& line, const Flags& flags) {
  const std::string advice = " is empty; is a variable of the shell not set? Unset it, or add ";
  if (line.find("state-dir") != nullptr && !flags.has("state-dir") &&
      is_set_but_empty("MESETA_STATE_DIR")) {
    return "MESETA_STATE_DIR" + advice + "--state-dir";
  }
  if (line.find("master") == nullptr || flags.has("master")) return "";
  for (const char* const variable : {"MESETA_MASTER", "MESOS_MASTER", "MESETA_CONFIG"}) {
    if (is_set_but_empty(variable)) return variable + advice + "--master";
  }
  return "";
}

}  // namespace

Result<void> check_empty_variables(const CommandLine& line, const Flags& flags) {
  const std::string slip = slip_in(line, flags);
  if (slip.empty()) return {};
  if (line.command == "up") complain("warning: " + slip);
  if (std::count(kDestructiveCommands.begin(), kDestructiveCommands.end(), line.command) == 0)
    return {};
  return refuse(slip);
}

}  // namespace meseta::cli
