// A known isolator is a name for --isolation: a built-in isolator, or a module.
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

// Refused: unknown name, or this computer lacks what the isolator needs.
[[nodiscard]] Result<std::unique_ptr<const Isolator>> make_isolator(std::string_view name,
                                                                    const IsolatorTools& tools);

// Smaller ones plan first. All modules have the largest number.
[[nodiscard]] std::size_t planning_order(std::string_view name);

// Returns `root` or the capability that this process lacks for the isolator, or an empty text.
[[nodiscard]] std::string missing_right(std::string_view name, const IsolatorTools& tools);

}  // namespace meseta
