// Moves records how a group of tasks was placed on the agents of an arrangement. Each move was
// allowed at the time when it was made.
//
// Tasks with few agents to choose from are placed first, and then the largest tasks. Tasks that an
// affinity or spread rule blocks are retried later. If some tasks do not fit, other orders are
// tried and the best result is kept. The search is a heuristic, so an unplaced task does not prove
// that no placement exists.
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <string_view>
#include <vector>

#include "planning/moves/arrangement.hpp"
#include "planning/moves/unfit_counts.hpp"

namespace meseta::planning {

class KubeScheduler;

struct Move {
  std::uint32_t task = 0;
  std::uint32_t from = kNowhere;
  std::uint32_t to = kNowhere;
  // The task was evicted from `from` just before the move with this index. It is kNowhere if the
  // task was not evicted.
  std::uint32_t evicted_before = kNowhere;
  // The reason why the task was not placed: `budget`, `budgets` or `not-replaced`. With
  // MoveOptions::explain, it can also be `no-cpus`, `taint` and so on.
  std::string_view why = {};
  bool preempted = false;
  // The tasks that this move preempted. Each of them has its own, later move.
  std::vector<std::uint32_t> victims = {};
};

struct Moves {
  std::vector<Move> all;
  // The number of tasks that got no new agent, including victims and tasks that cannot be evicted.
  std::uint64_t unplaced = 0;
  std::uint64_t victims = 0;
  // The number of tasks that end with their agent. These tasks have no move.
  std::uint64_t ended = 0;
  // For each unplaced shape, what blocks it after all moves have been made.
  std::map<std::uint32_t, std::vector<UnfitCount>> unfit_reasons;
};

struct MoveOptions {
  // If true, a task may preempt others, provided that the scenario and the task's rules allow it.
  bool preempt = false;
  // If true, the reason for each unplaced task is determined. This costs one pass over the agents
  // for each unplaced shape.
  bool explain = false;
  // If at most this many tasks stay unplaced, no other order is tried.
  std::uint64_t unplaced_max = 0;
  // Used only by lose(). If true, the agents are removed. If false, they still count for `spread`,
  // as failed nodes do in Kubernetes.
  bool gone = false;
  // If true, tasks that are not `replaced` automatically are moved like other tasks, unless they
  // are victims of a preemption.
  bool by_hand = false;
  // If set, this scheduler chooses every agent, and no other order is tried.
  KubeScheduler* scheduler = nullptr;
};

// Places `tasks`, which must not have an agent, and returns the moves.
Moves place(Arrangement& cluster, std::span<const std::uint32_t> tasks,
            const MoveOptions& options = {});
// Returns the tasks with `every_agent` on these agents that must not end, because their service
// would then fall below its `at_least`.
[[nodiscard]] std::vector<std::uint32_t> held_by_at_least(const Arrangement& cluster,
                                                          std::span<const std::uint32_t> agents);
// Cordons the agents and moves their tasks. All tasks that the budgets allow are evicted at once,
// and the others are evicted as replacements start. Tasks with `every_agent` stay, and count as
// unplaced if `at_least` needs them. The drain is safe if no task is unplaced.
Moves drain(Arrangement& cluster, std::span<const std::uint32_t> agents,
            const MoveOptions& options = {});
// Simulates the failure of the agents, and places their tasks again. Budgets do not apply, and
// tasks that are not `replaced` end. The tasks in `more` must have no agent, and are placed
// together with the lost tasks.
Moves lose(Arrangement& cluster, std::span<const std::uint32_t> agents,
           const MoveOptions& options = {}, std::span<const std::uint32_t> more = {});

// Places the state's pending tasks, with preemption. Returns how many of them got an agent.
std::uint64_t place_waiting(Arrangement& cluster);

[[nodiscard]] std::vector<std::uint32_t> unplaced_tasks(const Moves& moves);
// Returns what blocks the task of an unplaced `move`: either its budgets, or the obstacles for its
// shape in Moves::unfit_reasons.
[[nodiscard]] std::vector<UnfitCount> unfit_reasons_of(const Arrangement& cluster,
                                                       const Moves& moves, const Move& move);

}  // namespace meseta::planning
