// reduce() makes a scenario smaller, as long as it still has a given effect, such as a failure.
//
// It works on the tree of the file and knows no field by name: it removes parts and lowers numbers
// and durations. The result can be invalid, so `still_does` must return false for invalid
// scenarios.
#pragma once

#include <functional>

#include "text/yaml.hpp"

namespace meseta {

// Whether a scenario still has the effect.
using StillDoes = std::function<bool(const YamlNode& root)>;

// Makes `root` smaller, with the largest steps first (ddmin by Zeller and Hildebrandt, 2002), until
// no step is possible or `stop` returns true. Each step is kept only if `still_does` returns true.
void reduce(YamlNode& root, const StillDoes& still_does, const std::function<bool()>& stop);

}  // namespace meseta
