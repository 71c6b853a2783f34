#include "cli/flags/empty_variables.hpp"

#include <cstdlib>

#include "cli/flags/command_effects.hpp"
#include "cli/flags/exit_status.hpp"

namespace meseta::cli {

namespace {

bool is_set_but_empty(const char* variable) {
  const char* const value = std::getenv(variable);
  return value != nullptr && *value == '\0';
}

std::string empty_variable_text(const std::string& variable, const std::string& flag) {
  return variable + " is empty; is a shell variable unset? Unset " + variable + ", or add --" +
         flag;
}

// Returns an error message if an environment variable is set but empty, so that a default would
// silently be used instead. Otherwise returns an empty string.
std::string empty_variable_error(const CommandLine& line, const Flags& flags) {
  const bool of_services = line.find("state-dir") != nullptr;
  if (of_services && !flags.has("state-dir") && !flags.has("namespace")) {
    if (is_set_but_empty("MESETA_STATE_DIR"))
      return empty_variable_text("MESETA_STATE_DIR", "state-dir");
    if (is_set_but_empty("MESETA_NAMESPACE"))
      return empty_variable_text("MESETA_NAMESPACE", "namespace");
  }
  if (line.find("master") == nullptr || (of_services && line.command != "up")) return "";
  const auto meant = check_empty_master(flags);
  return meant ? "" : meant.error().message;
}

}  // namespace

Result<void> check_empty_master(const Flags& flags) {
  for (const char* const variable : {"MESETA_MASTER", "MESOS_MASTER", "MESETA_CONFIG"}) {
    if (!flags.has("master") && is_set_but_empty(variable))
      return refuse(empty_variable_text(variable, "master"));
  }
  return {};
}

Result<void> check_empty_variables(const CommandLine& line, const Flags& flags) {
  const std::string slip = empty_variable_error(line, flags);
  if (slip.empty()) return {};
  if (line.command == "up") {
    complain("warning: " + slip);
    return {};
  }
  if (effect_of(line.command).value_or(Effect::Harmless) == Effect::Harmless) return {};
  return refuse(slip);
}

}  // namespace meseta::cli
