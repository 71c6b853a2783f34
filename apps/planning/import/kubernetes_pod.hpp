// PodShape holds everything that admission and the scheduler look at in a pod or a pod template.
// References to other objects are left unresolved, because those objects can come later in the
// input. Facts::resolve() resolves them.
#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "planning/import/cluster_snapshot.hpp"
#include "planning/import/kubernetes_amounts.hpp"
#include "planning/import/kubernetes_security.hpp"
#include "planning/import/kubernetes_selectors.hpp"

namespace meseta::planning::kubernetes {

inline constexpr const char* kRequired = "requiredDuringSchedulingIgnoredDuringExecution";

// A pod affinity or anti-affinity term. It applies to pods in the namespaces that `namespaces`
// lists or that `namespace_selector` selects.
struct PodTerm {
  bool is_anti_affinity = false;
  placement::Neighbours neighbours;
  std::vector<std::string> namespaces;
  std::optional<Selector> namespace_selector;
  std::int64_t weight = 0;  // The weight of a preferred term, or 0 if the term is required.

  friend bool operator==(const PodTerm&, const PodTerm&) = default;
};

// The name of a storage class. nullopt means the default class.
using StorageClassName = std::optional<std::string>;

struct PodShape {
  std::string space;
  placement::Rules rules;
  Amounts requests;
  std::vector<PodTerm> terms;
  std::vector<std::string> claims;  // The pod's persistent volume claims, as `namespace/name`.
  // The storage classes of the claims that are created anew for each pod.
  std::vector<StorageClassName> new_claims;
  std::string priority_class;
  std::optional<std::int64_t> priority;
  PodResources resources;
  std::vector<SecurityFault> security_faults;
  std::string runtime_class;
  // The node that the pod is pinned to, as by `nodeName` in a template. It is empty if the pod is
  // not pinned.
  std::string node;
  bool has_deadline = false;
  // True if one of the pod's affinity terms lists or selects namespaces.
  bool names_namespaces = false;
  // The import losses that matter only if a plan has to place this pod.
  std::map<std::string, Errs> losses;
  // The import losses that also affect the placement of other pods.
  std::map<std::string, Errs> shared_losses;
};

template <class Item>
void add_missing(std::vector<Item>& to, const std::vector<Item>& more) {
  for (const Item& item : more) {
    if (std::find(to.begin(), to.end(), item) == to.end()) to.push_back(item);
  }
}

// Reads a pod. `labels` are the extra labels that the pod's controller adds.
[[nodiscard]] PodShape read_pod(Field pod, std::string_view owner_kind, const std::string& space,
                                const Labels& labels = {});
// Reads a pod template. Unlike read_pod(), it treats `nodeName` as pinning the pod to a node.
[[nodiscard]] PodShape read_template(Field pod, std::string_view owner_kind,
                                     const std::string& space, const Labels& labels);
// Adds to `rules` what the DaemonSet controller adds to a pod template with this `spec`.
void make_daemon(Field spec, placement::Rules& rules);
[[nodiscard]] StorageClassName storage_class_of(Field claim);

// Appends the pod's fingerprint to `to`. Pods with the same fingerprint have the same PodShape, and
// a fingerprint is much cheaper to compute. If `with_node_fields` is false, the fingerprint omits
// `matchFields`, which a daemon set uses to pin each pod to a node.
void append_fingerprint(std::string& to, Field pod, bool with_node_fields);

}  // namespace meseta::planning::kubernetes
