// scenario_tree() parses a scenario file into a YAML tree, applies the overrides, and adds defaults
// for what a services file leaves out.
//
// A file with `services` or `jobs` can be simulated without any other section. By default, the
// services and jobs run on three racks. Each service is updated after a quarter of the run's
// duration, its canaries are promoted, and the last rack is lost during the third quarter.
#pragma once

#include <string_view>

#include "text/yaml.hpp"

namespace meseta {

[[nodiscard]] Result<YamlNode> scenario_tree(std::string_view yaml, const Sources& sources);
// Like scenario_tree(), but does not add the default changes and faults. `work_max` is passed to
// apply_overrides().
[[nodiscard]] Result<YamlNode> stack_tree(std::string_view yaml, const Sources& sources,
                                          std::size_t work_max);

}  // namespace meseta
