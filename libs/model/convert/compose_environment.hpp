// A ComposeEnvironment holds the environment variables that the Compose keys `environment` and
// `env_file` set for one service.
#pragma once

#include <map>
#include <string>

#include "model/convert/compose_variables.hpp"
#include "model/convert/conversion.hpp"
#include "model/convert/service_draft.hpp"

namespace meseta::convert {

struct ComposeSetting {
  std::string value;
  ForeignValue from;
  // True if the variable comes from a file in `env_file`, and false if it comes from `environment`.
  bool from_env_file = false;
};
using ComposeEnvironment = std::map<std::string, ComposeSetting>;

[[nodiscard]] Result<ComposeEnvironment> read_compose_environment(const ForeignValue& service,
                                                                  const ForeignFile& file,
                                                                  ComposeVariables& variables);

// Finds the variables and commands of the service that contain values from env files, and lists
// them in the `sensitive` key of `to`. If the master is older than 0.4.0, only adds a note.
void mark_env_file_values(const ForeignValue& service, const ComposeEnvironment& all,
                          const SensitiveTexts& texts, const ForeignFile& file, ServiceDraft& to);

// Returns the address of `service`, written with the environment variables that `uses` sets, such
// as `$DB_HOST` or `$DB_HOST:$DB_PORT`.
[[nodiscard]] std::string address_in_variables(const ServiceDraft& service);

// Handles variables in `all` that contain the host name of another service. Outside the private
// network, services have no host names, so this function adds the other service to the `uses` key
// of `to`. It also removes the variables that `uses` sets itself, such as DB_HOST, because their
// values would hide the real address. `hosts` maps each host name to the id of its service.
void follow_addresses(const std::map<std::string, std::string>& hosts, ComposeEnvironment& all,
                      ServiceDraft& to, StackDraft& stack);

}  // namespace meseta::convert
