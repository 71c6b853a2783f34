// reduce() shrinks a scenario as far as possible while the scenario still has a given effect, such
// as a failure.
//
// It works on the YAML tree and has no code for any specific field: it removes entries and items,
// and lowers numbers and durations. A step can make the scenario invalid, so `still_does` must
// return false for invalid scenarios.
#pragma once

#include <functional>

#include "text/yaml.hpp"

namespace meseta {

// A function that returns true if the scenario `root` still has the effect that must be preserved.
using StillDoes = std::function<bool(const YamlNode& root)>;

// Shrinks `root`, trying the largest steps first (the ddmin algorithm of Zeller and Hildebrandt,
// 2002), until no step is possible or `stop` returns true. A step is kept only if `still_does`
// returns true for the result.
void reduce(YamlNode& root, const StillDoes& still_does, const std::function<bool()>& stop);

}  // namespace meseta
