// PodShape is all that the scheduler looks at in a pod, or in the template of one. What refers to
// other objects is left open, as these can come later. Facts::resolve() fills it in.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "planning/import/cluster_snapshot.hpp"
#include "planning/import/kubernetes_amounts.hpp"
#include "planning/import/kubernetes_selectors.hpp"

namespace meseta::planning::kubernetes {

inline constexpr const char* kRequired = "requiredDuringSchedulingIgnoredDuringExecution";

// A term of affinity or anti-affinity. It looks at the listed namespaces and at the selected ones.
struct PodTerm {
  bool apart = false;
  placement::Neighbours neighbours;
  std::vector<std::string> spaces;
  std::optional<Selector> space_selector;
  std::int64_t weight = 0;  // 0: it is required.
};

// The name of a storage class. Absent: the default class.
using StorageClassName = std::optional<std::string>;

struct PodShape {
  std::string space;
  placement::Rules rules;
  Amounts requests;
  std::vector<PodTerm> terms;
  std::vector<std::string> claims;           // As `namespace/name`.
  std::vector<StorageClassName> new_claims;  // Each pod gets its own.
  std::string priority_class;
  std::optional<std::int64_t> priority;
  std::map<std::string, Errs> losses;
};

// `labels` are those that a controller adds, and `defaults` the requests of a limit range.
[[nodiscard]] PodShape read_pod(Field pod, const std::string& space, const Labels& labels = {},
                                const Amounts& defaults = {});
// Whether the scheduler spreads the pod by its default constraints.
[[nodiscard]] bool has_default_spread(Field pod, std::string_view owner_kind);
[[nodiscard]] StorageClassName storage_class_of(Field claim);

// Pods with the same fingerprint have the same shape, and it is much cheaper. Without
// `with_node_fields` it leaves out `matchFields`, by which a daemon set ties each pod to a node.
void append_fingerprint(std::string& to, Field pod, bool with_node_fields);

}  // namespace meseta::planning::kubernetes
