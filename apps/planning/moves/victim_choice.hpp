// VictimChoice is the choice of the tasks that end to make room for another one. It is that of
// the master (master_victims.hpp), except in an import from Kubernetes.
//
// There, all tasks of a lower priority leave an agent. If the task then fits, as many as possible
// return: first those that a budget protects, and in both groups the highest priority first. The
// best agent breaks the fewest budgets, then has the lowest highest victim, then the fewest
// victims.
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

  // `compared`: the most agents with victims that one choice looks at. The real scheduler breaks
  // ties by the age of tasks, which a state lacks. With a `scheduler`, its seed draws the ages.
  VictimChoice(Arrangement& cluster, std::size_t compared, const KubeScheduler* scheduler = nullptr)
      : cluster_(cluster), compared_(compared), scheduler_(scheduler), master_(cluster) {}

  // Evicts the victims. The agent then admits the shape. With `only`, no other agent is tried.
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
  std::size_t position_ = 0;  // In the row of all agents: the next choice begins here.
};

// The tasks of the agent that the shape may end, if nothing protects them.
[[nodiscard]] std::vector<std::uint32_t> possible_victims(const Arrangement& cluster,
                                                          std::uint32_t shape, std::uint32_t agent);

}  // namespace meseta::planning
