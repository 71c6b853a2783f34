// QuotaBooks tracks how much the quotas allow each role to take while a plan adds and removes
// agents and tasks.
//
// It follows the allocator's rules in engine/allocator/quotas.hpp. If there are no quotas, nothing
// is tracked. A role can take a guarantee that another role lends, but no task is preempted.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "engine/allocator/limits.hpp"
#include "engine/allocator/quotas.hpp"
#include "planning/questions/cluster_state.hpp"

namespace meseta::planning {

// Returns the roles that lend their unused guarantee. Such a role has a guarantee with `lend`, and
// all of its frameworks have `offers: on_demand`.
[[nodiscard]] std::vector<Text> lending_roles(const Scenario& scenario);

class QuotaBooks {
 public:
  // The unreserved resources that a role can take.
  struct Allowance {
    // The amounts that the quota limits of the role and its ancestors still allow.
    Limits by_limit;
    Limits by_guarantees;  // The amounts that are not held back for the guarantees of other roles.
  };

  // `state` must outlive this object.
  explicit QuotaBooks(const ClusterState& state);

  [[nodiscard]] bool any() const { return quotas_.any(); }
  [[nodiscard]] const Quotas& quotas() const { return quotas_; }
  [[nodiscard]] Allowance allowance(std::uint32_t tenant) const;

  void remove_agent(std::uint32_t agent);
  void remove_task(const ClusterState::Task& task);
  void add_task(std::uint32_t tenant, const Resources& held);
  // Reverts all calls of remove_agent(), remove_task() and add_task().
  void undo();

  // The three count_ functions add resources to the totals if `there` is true, and subtract them if
  // it is false. undo() does not revert these calls: call the function again with the opposite
  // `there`. They may only be called if any() is true.
  void count_reservations(std::uint32_t agent, bool there);
  void count_free(const Resources& free, bool there);
  void count_task(std::uint32_t tenant, const Resources& held, bool there);

 private:
  const ClusterState& state_;
  Quotas quotas_;
  std::vector<RoleSlot> roles_;  // For each tenant of the state, the slot of its role in `quotas_`.
  // The sum of the free, unreserved resources on the agents that accept new tasks.
  Quantities pool_;
  Quantities first_pool_;
  std::vector<std::uint32_t> removed_agents_;
  std::vector<std::pair<RoleSlot, Quantities>> charged_;
  std::vector<std::pair<RoleSlot, Quantities>> discharged_;
};

}  // namespace meseta::planning
