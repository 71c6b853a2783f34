// The tree of a scenario is its file with the overrides, and with what a services file leaves out.
//
// A file with `services` or `jobs` needs nothing else to be simulated. Unless it says otherwise,
// they run on three racks. Each service is updated after a quarter of the time, its canaries are
// promoted, and the last rack is lost during the third quarter.
#pragma once

#include <string_view>

#include "text/yaml.hpp"

namespace meseta {

[[nodiscard]] Result<YamlNode> scenario_tree(std::string_view yaml, const Sources& sources);
// Without the default changes and faults. `work_max` is that of apply_overrides().
[[nodiscard]] Result<YamlNode> stack_tree(std::string_view yaml, const Sources& sources,
                                          std::size_t work_max);

}  // namespace meseta
