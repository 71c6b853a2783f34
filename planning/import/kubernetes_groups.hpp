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
  std::vector<Member> members;
  SeenAmounts needs;
};

struct DaemonSet {
  Selector constraints;
  std::vector<Selector> any_of;
  std::int64_t pods = 0;  // By its status.
};
using DaemonSets = std::map<std::string, DaemonSet>;  // By PodGroup::owner.

[[nodiscard]] DaemonSet read_daemon_set(Field set);
// Gives daemons and static pods the rules that say which new agents get one.
void settle_daemons(std::vector<PodGroup>& groups, const DaemonSets& sets, ClusterSnapshot& into);

struct DisruptionBudget {
  placement::Budget budget;
  bool has_status = false;  // If not, `away_max` follows from the fields below and the pods.
  bool limits_unavailable = false;
  bool in_percent = false;
  std::int64_t limit = 0;
};
using DisruptionBudgets = std::map<std::string, DisruptionBudget>;  // By `namespace/name`.

[[nodiscard]] DisruptionBudget read_budget(Field budget, const std::string& space);
[[nodiscard]] std::vector<placement::Budget> settle_budgets(std::vector<PodGroup>& groups,
                                                            const DisruptionBudgets& budgets);

// Drops the labels that name one pod or one revision, unless a rule or a budget selects them.
void drop_own_labels(std::vector<PodGroup>& groups, const DisruptionBudgets& budgets, Facts& facts);

}  // namespace meseta::planning::kubernetes
