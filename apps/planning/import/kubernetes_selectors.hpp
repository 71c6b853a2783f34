// These functions convert Kubernetes labels and selectors to the labels and conditions of placement
// rules.
//
// No Kubernetes label key begins with a dot. So the import uses such keys for other properties that
// rules test, such as a pod's namespace.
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
// A label that no task and no agent has, for conditions that must never match.
inline constexpr const char* kUnmatchableLabel = ".nothing";

// These two functions read a label's key and value. They record an error for characters that the
// API server would refuse.
[[nodiscard]] std::string read_key(Field key);
[[nodiscard]] std::string read_value(Field value);

// Reads a map of labels, and returns the labels sorted by key.
[[nodiscard]] Labels read_labels(Field map);
// Returns the value of the label `key`, or null if there is no such label.
[[nodiscard]] const std::string* find_label(const Labels& labels, std::string_view key);
// Returns the agent property for a node label. A label such as `zone` becomes `.zone`, because
// `hostname`, `domain`, `region` and `zone` are built-in properties of an agent.
[[nodiscard]] std::string node_property(std::string key);

[[nodiscard]] Condition having(std::string key);
[[nodiscard]] Condition one_of(std::string key, std::vector<std::string> values);
[[nodiscard]] Condition negated(Condition condition);
[[nodiscard]] bool selects_labels(const Selector& selector, const Labels& labels);

// Converts the `operator` and `values` of a selector expression to a condition on `key`.
[[nodiscard]] Condition read_expression(Field expression, std::string key);
// Reads a label selector. A missing selector matches nothing, and an empty selector matches
// everything.
[[nodiscard]] Selector read_label_selector(Field selector);
// Converts a map of required node labels, such as `nodeSelector`, to a selector.
[[nodiscard]] Selector read_node_labels(Field map);
// Parses required node labels from a text such as `pool=a,disk=ssd`. An invalid text gives a
// selector that matches no node.
[[nodiscard]] Selector parse_node_labels(std::string text);
// Reads one node selector term. The result is empty for an empty term, which in Kubernetes matches
// no node.
[[nodiscard]] Selector read_node_term(Field term);
// Returns one selector for each alternative in `nodeSelectorTerms`. Returns an empty list if
// `selector` is missing.
[[nodiscard]] std::vector<Selector> read_node_terms(Field selector);

[[nodiscard]] placement::Effect effect_of(std::string_view name);
[[nodiscard]] std::vector<placement::Toleration> read_tolerations(Field list);

}  // namespace meseta::planning::kubernetes
