// Registry logins are the secrets with which agents pull the private images of a service.
//
// They belong to the service and not to a version. So a new login restarts no instance, and a
// rollback uses the present login. A change without logins keeps those that are stored.
// A service that names a registry for the first time takes the login that its namespace has for it.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "services/reconcile/end_cause.hpp"
#include "services/state.hpp"

namespace meseta::services {

inline constexpr std::size_t kLoginsPerServiceMax = 16;
// All logins of a service together must fit into one secret of a task.
inline constexpr std::size_t kLoginBytesPerServiceMax = 64'000;

// Returns the value of ServiceSpec::logins that removes all stored logins.
[[nodiscard]] inline std::vector<RegistryLogin> removal_of_logins() { return {RegistryLogin()}; }

// Replaces the stored login of each registry in `given`. Returns what has changed, such as
// `stores the login for registry.example`, or an empty text.
[[nodiscard]] Result<std::string> update_logins(Service& service,
                                                const std::vector<RegistryLogin>& given);

// Gives each service of the stack the logins that other services of the state have for the
// registries that it names for the first time. In Docker Hub, each account counts as a registry.
void inherit_logins(const State& state, Stack& stack);

// Adds the remedy to the text of a cause of the kind NoLogin.
void advise_on_login(const Service& service, bool in_namespace, EndCause& cause);

}  // namespace meseta::services
