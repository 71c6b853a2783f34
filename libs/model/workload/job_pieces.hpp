// JobPieces is the agents on which the tasks of one job run, as ranges of neighbours.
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
    std::uint32_t agent = 0;  // The first.
    std::uint32_t agents = 1;
    std::uint32_t each = 1;  // Number of tasks on one agent.
    std::uint32_t task = 0;  // Index of its first task in the job.
    NodeCapacity room;       // Of the tasks on one agent.

    [[nodiscard]] std::uint32_t tasks() const { return agents * each; }
  };

  // Tasks on one agent.
  struct Span {
    std::uint32_t task = 0;  // Index of the first.
    std::uint32_t tasks = 1;
  };

  JobPieces() = default;
  explicit JobPieces(std::vector<Piece> pieces) : pieces_(std::move(pieces)) {}
  explicit JobPieces(std::span<const JobQueue::Share> shares);

  // Removes what runs on these agents, and returns it as one piece for each agent.
  [[nodiscard]] std::vector<Piece> take_out(const std::set<std::uint32_t>& agents);
  // Removes the first tasks, or all if there are fewer. GPU cards go with the last task of an
  // agent.
  [[nodiscard]] std::vector<Piece> take_first(std::uint32_t tasks);
  // Removes those of these spans that it has, and returns one piece for each. They must ascend.
  [[nodiscard]] std::vector<Piece> take_tasks(std::span<const Span> spans);

  [[nodiscard]] std::uint32_t tasks() const;
  [[nodiscard]] const std::vector<Piece>& all() const { return pieces_; }

 private:
  std::vector<Piece> pieces_;  // In the order of their tasks.
};

}  // namespace meseta
