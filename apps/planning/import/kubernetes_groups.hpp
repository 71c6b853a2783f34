// PodGroup is the pods of a cluster that have the same owner, shape and state. The functions here
// are the steps of an import that look at all groups together.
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
    std::size_t position = 0;  // Among the pods of its namespace.
  };

  PodShape shape;
  std::string owner_kind;  // `Node` for a static pod. Empty: it has no controller.
  std::string owner;       // As `namespace/name`.
  bool waits = false;
  bool ready = true;
  bool terminating = false;
  bool changed = false;  // Since it was made, for example by a resize.
  std::vector<Member> members;
  SeenAmounts needs;
};

inline constexpr const char* kRevisionLabel = "controller-revision-hash";

// A replica set, a stateful set, a replication controller or a job.
struct Owner {
  std::optional<PodShape> pod;  // Its template.
  std::string only_revision;    // If not empty, pods of other revisions can have another template.
  std::string refusal;          // Why it replaces no evicted pod, or empty.
  std::string doubt;            // A loss of its pods, or empty.
  std::int64_t failures_left = INT64_MAX;
};
using Owners = std::map<std::string, Owner>;  // By `kind/namespace/name`.

// No value for one that wants no pods, such as an old revision.
[[nodiscard]] std::optional<Owner> read_owner(Field object, std::string_view kind,
                                              const std::string& space);
// Gives running pods the rules of their replacements, and the facts of quotas their use. Call it
// before Facts::resolve().
void settle_replacements(std::vector<PodGroup>& groups, const Owners& owners, Facts& facts);

struct DaemonSet {
  PodShape pod;           // Its template.
  std::int64_t pods = 0;  // By its status.
};
using DaemonSets = std::map<std::string, DaemonSet>;  // By PodGroup::owner.

[[nodiscard]] DaemonSet read_daemon_set(Field set, const std::string& space);
// Adds a group without members for each daemon set that runs nowhere, as it can suit a new node.
// Call it before Facts::resolve().
void add_idle_daemons(std::vector<PodGroup>& groups, const DaemonSets& sets, const Facts& facts);
// Gives daemons and static pods the rules that say which new agents get one.
void settle_daemons(std::vector<PodGroup>& groups, const DaemonSets& sets, ClusterSnapshot& into);

struct DisruptionBudget {
  placement::Budget budget;
  bool has_status = false;  // If not, `away_max` follows from the fields below and the pods.
  bool limits_unavailable = false;
  bool in_percent = false;
  std::int64_t limit = 0;
  bool protects_unready = true;
};
using DisruptionBudgets = std::map<std::string, DisruptionBudget>;  // By `namespace/name`.

[[nodiscard]] DisruptionBudget read_budget(Field budget, const std::string& space);
[[nodiscard]] std::vector<placement::Budget> settle_budgets(std::vector<PodGroup>& groups,
                                                            const DisruptionBudgets& budgets);

// Drops the labels that name one pod or one revision, unless a rule or a budget selects them.
void drop_own_labels(std::vector<PodGroup>& groups, const DisruptionBudgets& budgets, Facts& facts);

}  // namespace meseta::planning::kubernetes
