// guarded() is the wrapper through which the program calls a module.
//
// It has the interface of the module. It keeps the library loaded, turns exceptions into refusals,
// refuses results that break the interface's rules, and reports failures that no caller shows.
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

// The first principal that one of them finds counts, or else the first refusal.
[[nodiscard]] std::shared_ptr<HttpAuthenticator> guarded(
    std::vector<ModuleInstance<HttpAuthenticator>> chain);
// No call of the result fails.
[[nodiscard]] std::shared_ptr<Hook> guarded(std::vector<ModuleInstance<Hook>> chain);

// Refuses what an environment cannot hold.
[[nodiscard]] Result<void> check_variables(const NamedValues& variables);

}  // namespace meseta
