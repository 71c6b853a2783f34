// cheapest_victims() is a choice of victims that tries every set of tasks on every agent.
//
// A PreemptionCase is a cluster without offers, in which the role `own` wants one copy of a shape.
// Roles are flat and have one framework each. Quotas name only CPUs.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "engine/demand/role_demand.hpp"
#include "engine/event/task_info.hpp"

namespace meseta {

struct PreemptionCase {
  struct Task {
    TaskInfo info;  // With its role and priority. The number of its agent is an index of `agents`.
    Duration age;
    std::int64_t rank = 0;
  };

  std::vector<Resources> agents;
  std::vector<Task> tasks;
  std::map<Text, Quantity> guarantees;
  // The quota limit of the role `own`.
  std::optional<Quantity> limit;
  bool lends = false;
  DemandShape shape;
  std::optional<std::uint32_t> host;  // The only agent that it can have.
};

using VictimNames = std::set<std::string>;

struct PlainCost {
  std::vector<std::pair<Priority, std::int64_t>> tasks;  // With their ranks, the highest first.
  double lost = 0;

  friend auto operator<=>(const PlainCost&, const PlainCost&) = default;
};

// No value unless these tasks may end, and the copy can then be offered on the agent.
[[nodiscard]] std::optional<PlainCost> cost_of_victims(const PreemptionCase& c, std::uint32_t agent,
                                                       const VictimNames& victims);
[[nodiscard]] std::optional<PlainCost> cheapest_victims(const PreemptionCase& c);

// What is free on the agent, and the CPUs that count for the role's quota, once `ended` are gone.
[[nodiscard]] Resources free_without(const PreemptionCase& c, std::uint32_t agent,
                                     const VictimNames& ended);
[[nodiscard]] Quantity consumed_without(const PreemptionCase& c, const Text& role,
                                        const VictimNames& ended);

}  // namespace meseta
