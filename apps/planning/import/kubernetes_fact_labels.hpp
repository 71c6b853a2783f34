// These functions store amounts and selectors as labels, and read them back. A scenario keeps each
// Kubernetes fact (see kubernetes_facts.hpp) as labels, and a prefix such as `.max:` distinguishes
// the parts of one fact.
#pragma once

#include <string>

#include "planning/import/kubernetes_amounts.hpp"
#include "planning/import/kubernetes_selectors.hpp"

namespace meseta::planning::kubernetes {

// Appends a label named `prefix` plus the resource name for each amount. A label that already
// exists in `to` is not overwritten.
void encode_amounts(const Amounts& amounts, const std::string& prefix, Labels& to);
[[nodiscard]] Amounts decode_amounts(const Labels& labels, std::string_view prefix);

void encode_selector(const Selector& selector, const std::string& prefix, Labels& to);
[[nodiscard]] Selector decode_selector(const Labels& labels, std::string_view prefix);

}  // namespace meseta::planning::kubernetes
