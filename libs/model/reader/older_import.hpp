// An older import is a file of a `meseta scenario from` that wrote neither `imported_from` nor
// `losses`. Only a comment tells it from a scenario that a person wrote.
#pragma once

#include <string_view>

#include "model/scenario/scenario.hpp"

namespace meseta {

// Adds a loss if `yaml`, from which the scenario was read, is such a file.
void note_older_import(std::string_view yaml, Scenario& scenario);

}  // namespace meseta
