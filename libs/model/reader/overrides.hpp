// apply_overrides() changes a scenario by `--set path=value`, before it is checked against the
// schema.
//
//     cluster.rack-a.count=20      the item of a list whose `name` is rack-a
//     frameworks[0].role=web       the first item
//     traces.dir=../traces         the only item
//     cluster.rack-*.count=20      all items whose names match
//     goals=["tasks.lost == 0"]    a whole list
//
// Names can contain dots: the longest name that fits is used. Missing maps on the path are created,
// missing items of lists are not. A wildcard passes over items that lack a map of the path.
#pragma once

#include "engine/base/result.hpp"
#include "text/place.hpp"
#include "text/yaml.hpp"

namespace meseta {

// Applies all overrides of `sources`, in order. `work_max` bounds the bytes that are compared and
// copied.
[[nodiscard]] Result<void> apply_overrides(YamlNode& root, const Sources& sources,
                                           std::size_t work_max = SIZE_MAX);

}  // namespace meseta
