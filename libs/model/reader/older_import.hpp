// An older import is a scenario file from an earlier version of `meseta scenario from`, which wrote
// neither `imported_from` nor `losses`. Only a comment in the file distinguishes it from a scenario
// that a person wrote.
#pragma once

#include <string_view>

#include "model/scenario/scenario.hpp"

namespace meseta {

// If `yaml`, the text of `scenario`, is an older import, adds an entry to `scenario.losses` that
// asks the user to import the cluster again.
void note_older_import(std::string_view yaml, Scenario& scenario);

}  // namespace meseta
