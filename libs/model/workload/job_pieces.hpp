// JobPieces records where the tasks of one job run. Each piece is a range of consecutive agents
// with the same number of tasks on each agent.
//
//     agents   3 4 5 6 7 8          3 4 5 6 7 8
//     tasks   |4 4 4 4 4|2|        |4 4| |4 4|2|       after agent 5 was taken out
#pragma once

#include <cstdint>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include "model/workload/job_queue.hpp"

namespace meseta {

class JobPieces {
 public:
  struct Piece {
    std::uint32_t agent = 0;  // The first agent of the range.
    std::uint32_t agents = 1;
    std::uint32_t tasks_per_agent = 1;  // The number of tasks on each agent.
    std::uint32_t task = 0;             // The index within the job of the piece's first task.
    NodeCapacity capacity;              // The total resources of the piece's tasks on one agent.

    [[nodiscard]] std::uint32_t tasks() const { return agents * tasks_per_agent; }
  };

  // A range of consecutive tasks that run on one agent.
  struct Span {
    std::uint32_t task = 0;  // The index within the job of the first task.
    std::uint32_t tasks = 1;
  };

  JobPieces() = default;
  explicit JobPieces(std::vector<Piece> pieces) : pieces_(std::move(pieces)) {}
  explicit JobPieces(std::span<const JobQueue::Share> shares);

  // Removes the tasks that run on `agents`, and returns them as one piece for each agent.
  [[nodiscard]] std::vector<Piece> take_on_agents(const std::set<std::uint32_t>& agents);
  // Removes and returns the first `tasks` tasks, or all tasks if there are fewer. The GPU cards on
  // an agent are removed only with the last task on that agent.
  [[nodiscard]] std::vector<Piece> take_first(std::uint32_t tasks);
  // Removes the tasks in `spans`, and returns one piece for each span. Spans that are not present
  // are ignored. `spans` must be in ascending order.
  [[nodiscard]] std::vector<Piece> take_tasks(std::span<const Span> spans);

  [[nodiscard]] std::uint32_t tasks() const;
  [[nodiscard]] const std::vector<Piece>& all() const { return pieces_; }

 private:
  std::vector<Piece> pieces_;  // The pieces, ordered by task index.
};

}  // namespace meseta
