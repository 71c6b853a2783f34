#include "backends/linux/containers/isolators/no_new_privileges.hpp"

namespace meseta {

Result<void> NoNewPrivileges::prepare(const ContainerConfig& /*container*/,
                                      ContainerPlan& plan) const {
  plan.no_new_privileges = true;
  return {};
}

}  // namespace meseta
