// VictimChoice chooses the tasks to preempt so that another task fits. It makes the master's choice
// (see master_victims.hpp), unless the scenario was imported from Kubernetes.
//
// For Kubernetes, it first removes all tasks of a lower priority from an agent. If the new task
// then fits, it puts back as many tasks as possible: first the tasks that a budget protects, then
// the others, each group in order of decreasing priority. The best agent is the one that violates
// the fewest budgets. Ties go to the agent whose highest victim priority is lowest, and then to the
// agent with the fewest victims.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <tuple>
#include <vector>

#include "planning/moves/master_victims.hpp"

namespace meseta::planning {

class KubeScheduler;

class VictimChoice {
 public:
  struct Victims {
    std::uint32_t agent = kNowhere;
    std::vector<std::uint32_t> tasks;
  };

  // `compared` is the maximum number of agents with victims that one choice compares. The real
  // scheduler breaks ties by the age of tasks, which a ClusterState lacks. If `scheduler` is given,
  // random ages are drawn from its seed.
  VictimChoice(Arrangement& cluster, std::size_t compared, const KubeScheduler* scheduler = nullptr)
      : cluster_(cluster), compared_(compared), scheduler_(scheduler), master_(cluster) {}

  // Chooses an agent and evicts victims from it, so that the agent admits `shape`. The result's
  // `agent` is kNowhere if that is impossible. If `only` is given, no other agent is tried.
  [[nodiscard]] Victims make_room(std::uint32_t shape, std::uint32_t only = kNowhere);

 private:
  struct Candidate {
    Victims victims;
    std::tuple<std::size_t, Priority, std::size_t, std::int64_t, std::uint64_t> harm;
  };

  [[nodiscard]] std::optional<Candidate> candidate(std::uint32_t shape, std::uint32_t agent);
  std::size_t protected_first(std::vector<std::uint32_t>& tasks) const;
  [[nodiscard]] Priority priority_of(std::uint32_t task) const;
  [[nodiscard]] std::uint64_t age_of(std::uint32_t task) const;

  Arrangement& cluster_;
  std::size_t compared_;
  const KubeScheduler* scheduler_;
  MasterVictims master_;
  // The position in the finder's order of all agents at which the next search begins.
  std::size_t position_ = 0;
};

// Returns the tasks on `agent` that a task of this shape may preempt, ignoring anything that
// protects them.
[[nodiscard]] std::vector<std::uint32_t> possible_victims(const Arrangement& cluster,
                                                          std::uint32_t shape, std::uint32_t agent);

}  // namespace meseta::planning
