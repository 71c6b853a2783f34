// These functions look up and create isolators by their names in --isolation. A name refers to a
// built-in isolator or to a module.
#pragma once

#include <cstddef>
#include <memory>
#include <string_view>

#include "backends/linux/containers/common/cgroups.hpp"
#include "backends/linux/containers/common/isolator.hpp"

namespace meseta {

struct IsolatorTools {
  const IsolationOptions& options;
  Cgroups cgroups;
};

// Creates the isolator `name`. Returns an error if the name is unknown, or if this machine lacks
// what the isolator needs.
[[nodiscard]] Result<std::unique_ptr<const Isolator>> make_isolator(std::string_view name,
                                                                    const IsolatorTools& tools);

// Returns the position of the isolator `name` in the planning order. Isolators with smaller numbers
// plan first, and all modules share the largest number.
[[nodiscard]] std::size_t planning_order(std::string_view name);

// Returns the privilege that the isolator needs and this process lacks: `root`, or the name of a
// capability. Returns an empty string if nothing is missing.
[[nodiscard]] std::string missing_privilege(std::string_view name, const IsolatorTools& tools);

}  // namespace meseta
