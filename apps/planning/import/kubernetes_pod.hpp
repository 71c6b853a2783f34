// PodShape is all that admission and the scheduler look at in a pod, or in the template of one.
// What refers to other objects is left open, as these can come later. Facts::resolve() fills it in.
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

// A term of affinity or anti-affinity. It looks at the listed namespaces and at the selected ones.
struct PodTerm {
  bool apart = false;
  placement::Neighbours neighbours;
  std::vector<std::string> spaces;
  std::optional<Selector> space_selector;
  std::int64_t weight = 0;  // 0: it is required.

  friend bool operator==(const PodTerm&, const PodTerm&) = default;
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
  PodResources resources;
  std::vector<SecurityFault> security_faults;
  std::string runtime_class;
  std::string node;  // That a template names.
  bool has_deadline = false;
  bool names_spaces = false;                    // In one of its terms.
  std::map<std::string, Errs> losses;           // They matter only if the pod is placed.
  std::map<std::string, Errs> standing_losses;  // They matter for other pods too.
};

template <class Item>
void add_missing(std::vector<Item>& to, const std::vector<Item>& more) {
  for (const Item& item : more) {
    if (std::find(to.begin(), to.end(), item) == to.end()) to.push_back(item);
  }
}

// `labels` are those that its controller adds.
[[nodiscard]] PodShape read_pod(Field pod, std::string_view owner_kind, const std::string& space,
                                const Labels& labels = {});
// The same for a pod that does not exist yet.
[[nodiscard]] PodShape read_template(Field pod, std::string_view owner_kind,
                                     const std::string& space, const Labels& labels);
// Adds what the controller of daemon sets adds to a template with this `spec`.
void make_daemon(Field spec, placement::Rules& rules);
[[nodiscard]] StorageClassName storage_class_of(Field claim);

// Pods with the same fingerprint have the same shape, and it is much cheaper. Without
// `with_node_fields` it leaves out `matchFields`, by which a daemon set ties each pod to a node.
void append_fingerprint(std::string& to, Field pod, bool with_node_fields);

}  // namespace meseta::planning::kubernetes
