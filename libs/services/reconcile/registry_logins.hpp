// Registry logins are the secrets with which agents pull the private images of a service.
//
// Logins belong to the service and not to a version. So a new login restarts no instance, and a
// rollback uses the current login. A change without logins keeps the stored logins. A service that
// uses a registry for the first time inherits the login that other services of its namespace have
// for that registry.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "services/reconcile/end_cause.hpp"
#include "services/state.hpp"

namespace meseta::services {

inline constexpr std::size_t kLoginsPerServiceMax = 16;
// The maximum total size of a service's logins. They must all fit into one secret of a task.
inline constexpr std::size_t kLoginBytesPerServiceMax = 64'000;

// Returns the value of ServiceSpec::logins that removes all stored logins.
[[nodiscard]] inline std::vector<RegistryLogin> removal_of_logins() { return {RegistryLogin()}; }

// Stores the logins in `given`, each replacing the service's stored login for the same registry.
// Returns a description of the change, such as `stores the login for registry.example`, or an empty
// string if nothing has changed.
[[nodiscard]] Result<std::string> update_logins(Service& service,
                                                const std::vector<RegistryLogin>& given);

// For each registry that a service of the stack uses for the first time, copies the login that
// another service of the state has for that registry. On Docker Hub, each account counts as a
// separate registry.
void inherit_logins(const State& state, Stack& stack);

// If the pull failed for lack of a login, appends advice on how to provide a login to `cause.text`.
void advise_on_login(const Service& service, bool in_namespace, EndCause& cause);

}  // namespace meseta::services
