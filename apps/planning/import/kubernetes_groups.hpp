// A PodGroup holds the pods of a cluster that have the same owner, shape and state. The functions
// in this file are the import steps that need to look at all groups together.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "planning/import/kubernetes_facts.hpp"

namespace meseta::planning::kubernetes {

struct PodGroup {
  struct Member {
    std::string name;
    std::string node;
    std::size_t position = 0;  // The pod's index among the pods of its namespace.
  };

  PodShape shape;
  // The kind of the pods' controller. It is `Node` for a static pod, and empty if there is no
  // controller.
  std::string owner_kind;
  std::string owner;  // The pods' controller, as `namespace/name`.
  bool waits = false;
  bool ready = true;
  bool terminating = false;
  // True if the pods have changed since they were created, for example by a resize.
  bool changed = false;
  std::vector<Member> members;
  SnapshotAmounts needs;
};

inline constexpr const char* kRevisionLabel = "controller-revision-hash";

// A controller that owns pods: a replica set, a stateful set, a replication controller or a job.
struct Owner {
  std::optional<PodShape> pod;  // The owner's pod template, if it is known.
  // If this is not empty, the template applies only to pods of this revision. Pods of other
  // revisions can have a different template.
  std::string only_revision;
  // The reason why the owner does not replace an evicted pod, or empty if it does.
  std::string refusal;
  // The text of an import loss that applies to the owner's pods, or empty if there is none.
  std::string loss_text;
  std::int64_t failures_left = INT64_MAX;
};
using Owners = std::map<std::string, Owner>;  // The owners, keyed by `kind/namespace/name`.

// Reads a controller object. Returns nullopt if the controller wants no pods, as is the case for an
// old revision.
[[nodiscard]] std::optional<Owner> read_owner(Field object, std::string_view kind,
                                              const std::string& space);
// Gives each running pod the rules that its replacement would have after an eviction. Also stores
// the present use of each quota in `facts`. Call it before Facts::resolve().
void resolve_replacements(std::vector<PodGroup>& groups, const Owners& owners, Facts& facts);

struct DaemonSet {
  PodShape pod;           // The daemon set's pod template.
  std::int64_t pods = 0;  // The number of pods that the daemon set's status reports.
};
// The daemon sets, keyed by `namespace/name` as in PodGroup::owner.
using DaemonSets = std::map<std::string, DaemonSet>;

[[nodiscard]] DaemonSet read_daemon_set(Field set, const std::string& space);
// Adds a group without members for each daemon set that runs on no node, because a new node may
// match the daemon set. Call it before Facts::resolve().
void add_idle_daemons(std::vector<PodGroup>& groups, const DaemonSets& sets, const Facts& facts);
// Gives the pods of daemon sets and static pods the rules that decide which new agents get such a
// pod.
void resolve_daemons(std::vector<PodGroup>& groups, const DaemonSets& sets, ClusterSnapshot& into);

struct DisruptionBudget {
  placement::Budget budget;
  // True if the object's status gives `budget.away_max`. Otherwise, that value is computed from the
  // fields below and the selected pods.
  bool has_status = false;
  bool limits_unavailable = false;
  bool in_percent = false;
  std::int64_t limit = 0;
  bool protects_unready = true;
};
// The budgets, keyed by `namespace/name`.
using DisruptionBudgets = std::map<std::string, DisruptionBudget>;

[[nodiscard]] DisruptionBudget read_budget(Field budget, const std::string& space);
[[nodiscard]] std::vector<placement::Budget> resolve_budgets(std::vector<PodGroup>& groups,
                                                             const DisruptionBudgets& budgets);

// Removes the labels that identify a single pod or a single revision, unless a rule or a budget
// selects pods by them.
void drop_unique_labels(std::vector<PodGroup>& groups, const DisruptionBudgets& budgets,
                        Facts& facts);

}  // namespace meseta::planning::kubernetes
