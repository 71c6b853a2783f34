// state_of_framework() returns `active`, `inactive` or `disconnected` for a framework entry in one
// of the master's JSON pages. The master's web page uses the same words.
#pragma once

#include <string>

#include "cli/linux/cluster/master_query.hpp"

namespace meseta::cli {

[[nodiscard]] inline std::string state_of_framework(Json framework) {
  if (is_set(framework, "active")) return "active";
  return is_set(framework, "connected") ? "inactive" : "disconnected";
}

}  // namespace meseta::cli
