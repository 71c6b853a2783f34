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
                                          "promote",
                                          "resume",
                                          "data delete",
                                          "data forget",
                                          "data import",
                                          "data move",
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
                                          "whitelist set",
                                          "account remove",
                                          "account revoke",
                                          "machine remove"};

bool is_set_but_empty(const char* variable) {
  const char* const value = std::getenv(variable);
  return value != nullptr && *value == '\0';
}

std::string slip_of(const std::string& variable, const std::string& flag) {
  return variable + " is empty; is a variable of the shell not set? Unset it, or add --" + flag;
}

// Empty: no default takes the place of an empty variable.
std::string slip_in(const CommandLine& line, const Flags& flags) {
  const bool of_services = line.find("state-dir") != nullptr;
  if (of_services && !flags.has("state-dir") && !flags.has("namespace")) {
    if (is_set_but_empty("MESETA_STATE_DIR")) return slip_of("MESETA_STATE_DIR", "state-dir");
    if (is_set_but_empty("MESETA_NAMESPACE")) return slip_of("MESETA_NAMESPACE", "namespace");
  }
  if (line.find("master") == nullptr || (of_services && line.command != "up")) return "";
  const auto meant = check_empty_master(flags);
  return meant ? "" : meant.error().message;
}

}  // namespace

Result<void> check_empty_master(const Flags& flags) {
  for (const char* const variable : {"MESETA_MASTER", "MESOS_MASTER", "MESETA_CONFIG"}) {
    if (!flags.has("master") && is_set_but_empty(variable))
      return refuse(slip_of(variable, "master"));
  }
  return {};
}

Result<void> check_empty_variables(const CommandLine& line, const Flags& flags) {
  const std::string slip = slip_in(line, flags);
  if (slip.empty()) return {};
  if (line.command == "up") complain("warning: " + slip);
  if (std::count(kDestructiveCommands.begin(), kDestructiveCommands.end(), line.command) == 0)
    return {};
  return refuse(slip);
}

}  // namespace meseta::cli
