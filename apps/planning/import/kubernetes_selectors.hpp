// kubernetes_selectors.hpp makes labels and conditions of the labels and selectors of Kubernetes.
//
// No key of Kubernetes begins with a dot. So such keys are free for other facts that rules test.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "placement/rules.hpp"
#include "planning/import/kubernetes_field.hpp"

namespace meseta::planning::kubernetes {

using Labels = std::vector<placement::Label>;
using placement::Condition;
using placement::Selector;

inline constexpr const char* kNamespace = ".namespace";
inline constexpr const char* kTerminating = ".terminating";
inline constexpr const char* kNothing = ".nothing";  // No task and no agent has it.

// They refuse characters that the API server refuses.
[[nodiscard]] std::string read_key(Field key);
[[nodiscard]] std::string read_value(Field value);

// Ordered by key.
[[nodiscard]] Labels read_labels(Field map);
// Null if there is none.
[[nodiscard]] const std::string* find_label(const Labels& labels, std::string_view key);
// A node's label `zone` is the property `.zone`, as `zone` is a part of an agent's domain.
[[nodiscard]] std::string node_property(std::string key);

[[nodiscard]] Condition having(std::string key);
[[nodiscard]] Condition one_of(std::string key, std::vector<std::string> values);
[[nodiscard]] Condition negated(Condition condition);
[[nodiscard]] bool selects_labels(const Selector& selector, const Labels& labels);

// Its `operator` and `values`.
[[nodiscard]] Condition read_expression(Field expression, std::string key);
// A missing one selects nothing, and an empty one everything.
[[nodiscard]] Selector read_label_selector(Field selector);
// A map such as `nodeSelector`.
[[nodiscard]] Selector read_node_labels(Field map);
// The same as a text: `pool=a,disk=ssd`. An invalid one selects no node.
[[nodiscard]] Selector parse_node_labels(std::string text);
// Empty for an empty term, which selects no node.
[[nodiscard]] Selector read_node_term(Field term);
// The alternatives in its `nodeSelectorTerms`. None if the selector is missing.
[[nodiscard]] std::vector<Selector> read_node_terms(Field selector);

[[nodiscard]] placement::Effect effect_of(std::string_view name);
[[nodiscard]] std::vector<placement::Toleration> read_tolerations(Field list);

}  // namespace meseta::planning::kubernetes
