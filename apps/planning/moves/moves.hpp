// Moves is how a group of tasks has got agents in an arrangement. Each move was allowed at its
// turn.
//
// Tasks with few agents to choose from go first, then the largest. Those that wait for affinity or
// spread are tried again. If some find no room, other orders are tried, and the best result stays.
// So a task without a place is no proof that none exists.
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <string_view>
#include <vector>

#include "planning/moves/arrangement.hpp"
#include "planning/moves/obstacles.hpp"

namespace meseta::planning {

class KubeScheduler;

struct Move {
  std::uint32_t task = 0;
  std::uint32_t from = kNowhere;
  std::uint32_t to = kNowhere;
  // The index of the move before which it has left `from`. kNowhere: it has not.
  std::uint32_t evicted_before = kNowhere;
  // Why it has no place: `budget`, `budgets`, `not-replaced`, and with
  // MoveOptions::explain also `no-cpus`, `taint` and so on.
  std::string_view why = {};
  bool preempted = false;
  std::vector<std::uint32_t> victims = {};  // Each has a later move.
};

struct Moves {
  std::vector<Move> all;
  std::uint64_t unplaced = 0;  // With victims, and with tasks that cannot be evicted.
  std::uint64_t victims = 0;
  std::uint64_t ended = 0;  // Tasks that end with their agent. They have no move.
  std::map<std::uint32_t, std::vector<ObstacleCount>> obstacles;  // By shape, at the end.
};

struct MoveOptions {
  bool preempt = false;         // If the scenario and the task allow it.
  bool explain = false;         // It costs a look at the agents for each shape without a place.
  std::uint64_t tolerated = 0;  // With no more tasks without a place, no other order is tried.
  // For lose(). If not, the agents still count for `spread`, as failed nodes do in Kubernetes.
  bool gone = false;
  bool by_hand =
      false;  // Tasks that are not `replaced` move like the others, unless they are victims.
  KubeScheduler* scheduler = nullptr;  // If set, it has the only attempt, and makes each choice.
};

// The tasks must have no agent.
Moves place(Arrangement& cluster, std::span<const std::uint32_t> tasks,
            const MoveOptions& options = {});
// Returns the tasks with `every_agent` on these agents that cannot end, because too few would be
// left for the `at_least` of their service.
[[nodiscard]] std::vector<std::uint32_t> held_by_at_least(const Arrangement& cluster,
                                                          std::span<const std::uint32_t> agents);
// Cordons the agents, and evicts at once all tasks that the budgets allow, and the others when
// replacements run. Tasks with `every_agent` stay, and count as unplaced if `at_least` needs them.
// It is safe if no task is unplaced.
Moves drain(Arrangement& cluster, std::span<const std::uint32_t> agents,
            const MoveOptions& options = {});
// The agents fail, so budgets do not count, and tasks that are not `replaced` end. The tasks `more`
// have no agent, and are placed together with the lost ones.
Moves lose(Arrangement& cluster, std::span<const std::uint32_t> agents,
           const MoveOptions& options = {}, std::span<const std::uint32_t> more = {});

// Places the tasks that wait in the state, with preemption. Returns how many have got an agent.
std::uint64_t place_waiting(Arrangement& cluster);

[[nodiscard]] std::vector<std::uint32_t> unplaced_tasks(const Moves& moves);
// What stops a task without a place: its budgets, or what Moves::obstacles has for it.
[[nodiscard]] std::vector<ObstacleCount> obstacles_of(const Arrangement& cluster,
                                                      const Moves& moves, const Move& move);

}  // namespace meseta::planning
