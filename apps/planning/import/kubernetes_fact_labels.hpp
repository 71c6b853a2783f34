// Fact labels are amounts and selectors in the form of labels, in which a scenario keeps them. A
// prefix such as `.max:` tells the parts of one fact apart.
#pragma once

#include <string>

#include "planning/import/kubernetes_amounts.hpp"
#include "planning/import/kubernetes_selectors.hpp"

namespace meseta::planning::kubernetes {

// Labels that exist stay as they are.
void keep_amounts(const Amounts& amounts, const std::string& prefix, Labels& to);
[[nodiscard]] Amounts kept_amounts(const Labels& labels, std::string_view prefix);

void keep_selector(const Selector& selector, const std::string& prefix, Labels& to);
[[nodiscard]] Selector kept_selector(const Labels& labels, std::string_view prefix);

}  // namespace meseta::planning::kubernetes
