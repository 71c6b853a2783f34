// apply_overrides() applies the `--set path=value` options to the YAML tree of a scenario, before
// the tree is checked against the schema. A path can have these forms:
//
//     cluster.rack-a.count=20      the item of a list whose `name` is rack-a
//     frameworks[0].role=web       the first item
//     traces.dir=../traces         the only item
//     cluster.rack-*.count=20      all items whose names match
//     goals=["tasks.lost == 0"]    a whole list
//
// Names can contain dots, so the longest name that matches is used. Missing maps on the path are
// created, but missing list items are not. A wildcard skips the items that lack a map on the path.
#pragma once

#include "engine/base/result.hpp"
#include "text/place.hpp"
#include "text/yaml.hpp"

namespace meseta {

// Applies all overrides in `sources` to `root`, in order. Fails if that would compare and copy more
// than `work_max` bytes.
[[nodiscard]] Result<void> apply_overrides(YamlNode& root, const Sources& sources,
                                           std::size_t work_max = SIZE_MAX);

}  // namespace meseta
