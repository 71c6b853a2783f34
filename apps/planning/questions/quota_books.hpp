// QuotaBooks says how much the quotas let a role take, while agents and tasks come and go.
//
// The rules are those of the allocator: engine/allocator/quotas.hpp. Without quotas nothing is
// counted. Lent guarantees can be taken, but no task is preempted.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "engine/allocator/limits.hpp"
#include "engine/allocator/quotas.hpp"
#include "planning/questions/cluster_state.hpp"

namespace meseta::planning {

// The roles with `lend` in which each framework has `offers: on_demand`.
[[nodiscard]] std::vector<Text> lending_roles(const Scenario& scenario);

class QuotaBooks {
 public:
  // The unreserved resources that a role can take.
  struct Allowance {
    Limits by_limit;       // Its quota, and those of the roles above it.
    Limits by_guarantees;  // What is not kept for other roles.
  };

  // The state must outlive the books.
  explicit QuotaBooks(const ClusterState& state);

  [[nodiscard]] bool any() const { return quotas_.any(); }
  [[nodiscard]] const Quotas& quotas() const { return quotas_; }
  [[nodiscard]] Allowance allowance(std::uint32_t tenant) const;

  void remove_agent(std::uint32_t agent);
  void remove_task(const ClusterState::Task& task);
  void add_task(std::uint32_t tenant, const Resources& held);
  // Returns to the state.
  void undo();

  // Each of these is undone by the opposite `there`, and not by undo(). They need any().
  void count_reservations(std::uint32_t agent, bool there);
  void count_free(const Resources& free, bool there);
  void count_task(std::uint32_t tenant, const Resources& held, bool there);

 private:
  const ClusterState& state_;
  Quotas quotas_;
  std::vector<RoleSlot> roles_;  // By tenant.
  Quantities pool_;              // Free and unreserved, on agents that are offered.
  Quantities first_pool_;
  std::vector<std::uint32_t> removed_agents_;
  std::vector<std::pair<RoleSlot, Quantities>> charged_;
  std::vector<std::pair<RoleSlot, Quantities>> discharged_;
};

}  // namespace meseta::planning
