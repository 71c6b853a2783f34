// own_policies.hpp is the older path of model/workload/custom_policies.hpp, with the older names.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "model/workload/custom_policies.hpp"

namespace meseta {

[[deprecated("use custom_policies")]] [[nodiscard]] inline std::vector<std::string> own_policies() {
  return custom_policies();
}

[[deprecated("use make_custom_policy")]] [[nodiscard]] inline std::unique_ptr<SchedulerPolicy>
make_own_policy(const std::string& name) {
  return make_custom_policy(name);
}

}  // namespace meseta
