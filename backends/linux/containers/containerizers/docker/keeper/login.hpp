// login_for() finds the login with which the Docker engine pulls an image. The first of these
// sources that has a login is used:
//
//   1. the secret of the task
//   2. `.docker/config.json` or `.dockercfg` in the sandbox, which is the working folder
//   3. the credential helper that the agent's configuration names
//   4. the agent's configuration
//
// A credential helper runs as the agent's user, so a task can neither name a helper nor set the
// helper's environment.
#pragma once

#include <string>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/common/registry_login.hpp"
#include "backends/linux/containers/containerizers/docker/engine.hpp"
#include "backends/linux/containers/init/privileges.hpp"

namespace meseta::docker {

// Returns the login for `registry`. `wait_limit` limits the wait for a credential helper and for
// reading the files in the sandbox.
[[nodiscard]] Result<RegistryLogin> login_for(const std::string& registry,
                                              const ContainerPlan& plan, const init::Ids& owner,
                                              WaitLimit wait_limit);

}  // namespace meseta::docker
