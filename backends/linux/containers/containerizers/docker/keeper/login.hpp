// login_for() finds the login with which the engine pulls an image. The first of these counts:
//
//   1. the secret of the task
//   2. `.docker/config.json` or `.dockercfg` in the sandbox, which is the working folder
//   3. the credential helper that the agent's configuration names
//   4. the agent's configuration
//
// A helper runs as the agent's user. So a task can neither name one nor set its variables.
#pragma once

#include <string>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/common/registry_login.hpp"
#include "backends/linux/containers/containerizers/docker/engine.hpp"
#include "backends/linux/containers/init/privileges.hpp"

namespace meseta::docker {

// `wait_limit`: with a helper.
[[nodiscard]] Result<RegistryLogin> login_for(const std::string& registry,
                                              const ContainerPlan& plan, const init::Ids& owner,
                                              WaitLimit wait_limit);

}  // namespace meseta::docker
