// state_of_framework() is the word for a framework of the master's pages, as on the web page.
#pragma once

#include <string>

#include "cli/linux/cluster/master_query.hpp"

namespace meseta::cli {

[[nodiscard]] inline std::string state_of_framework(Json framework) {
  if (is_set(framework, "active")) return "active";
  return is_set(framework, "connected") ? "inactive" : "disconnected";
}

}  // namespace meseta::cli
