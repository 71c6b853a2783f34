// guarded() creates the wrapper through which the program calls a module.
//
// The wrapper has the same interface as the module. It keeps the module's library loaded, turns
// exceptions into errors, and rejects results that break the rules of the interface. It also
// reports the failures that no caller would show to a user.
#pragma once

#include <memory>
#include <vector>

#include "modules/loader/module_instance.hpp"
#include "modules/module.hpp"

namespace meseta {

[[nodiscard]] std::shared_ptr<AuthorizationPolicy> guarded(ModuleInstance<AuthorizationPolicy> one);
[[nodiscard]] std::shared_ptr<IsolatorModule> guarded(ModuleInstance<IsolatorModule> one);
[[nodiscard]] std::shared_ptr<ContainerizerModule> guarded(ModuleInstance<ContainerizerModule> one);
[[nodiscard]] std::shared_ptr<ResourceEstimator> guarded(ModuleInstance<ResourceEstimator> one);
[[nodiscard]] std::shared_ptr<QosController> guarded(ModuleInstance<QosController> one);
[[nodiscard]] std::shared_ptr<SecretResolver> guarded(ModuleInstance<SecretResolver> one);

// Combines authenticators, which are asked in order. The result is the first principal that any of
// them finds. If none finds a principal, the result is the first error, if there was one.
[[nodiscard]] std::shared_ptr<HttpAuthenticator> guarded(
    std::vector<ModuleInstance<HttpAuthenticator>> chain);
// Combines hooks, which are called in order. The calls of the returned hook never fail: the failure
// of a single hook is reported, and its changes are discarded.
[[nodiscard]] std::shared_ptr<Hook> guarded(std::vector<ModuleInstance<Hook>> chain);

// Returns an error if a variable cannot be put into a process environment, or if the list is larger
// than 1 MiB.
[[nodiscard]] Result<void> check_variables(const NamedValues& variables);

}  // namespace meseta
