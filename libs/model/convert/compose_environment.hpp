// A ComposeEnvironment is the set of variables that `environment` and `env_file` give one service.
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
  bool is_of_env_file = false;  // True if the key `env_file` has given it.
};
using ComposeEnvironment = std::map<std::string, ComposeSetting>;

[[nodiscard]] Result<ComposeEnvironment> read_compose_environment(const ForeignValue& service,
                                                                  const ForeignFile& file,
                                                                  ComposeVariables& variables);

// Marks the variables and commands of the service that have values of env files.
void mark_env_file_values(const ForeignValue& service, const ComposeEnvironment& all,
                          const SensitiveTexts& texts, const ForeignFile& file, ServiceDraft& to);

// Returns the variables in which `uses` gives the address of the service, as in `$DB_HOST`.
[[nodiscard]] std::string address_in_variables(const ServiceDraft& service);

// Outside the private network, services have no host names. This lets `to` use each service that a
// variable names, and drops a variable that `uses` sets, because its text would hide the address.
// `hosts` has the id of the service for each host name.
void follow_addresses(const std::map<std::string, std::string>& hosts, ComposeEnvironment& all,
                      ServiceDraft& to, StackDraft& stack);

}  // namespace meseta::convert
