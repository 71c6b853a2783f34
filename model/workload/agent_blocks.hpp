// AgentBlocks is the free room of many agents, as blocks of neighbours that are alike.
//
//     agents   0 1 2 3 4 5 6 7 8 9 ...
//     blocks  | full    |2| free                a job with 22 tasks, on agents with four CPUs
//
// So a job costs as much as it has blocks, on however many agents it runs.
//
// 1. The blocks are in the order of their agents, and leave none out.
// 2. A share that is taken covers whole blocks, until it is dropped.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "model/workload/job_queue.hpp"

namespace meseta {

class AgentBlocks {
 public:
  // More room on a known agent, or on the one with the next number.
  void add(std::uint32_t agent, const NodeCapacity& room, const Text& model);

  // Makes the agent the first of a block. If that is a new one, returns its index.
  std::optional<std::uint32_t> cut(std::uint32_t agent);
  // Joins the blocks that need not be apart.
  void join();

  // The share must begin and end at cuts.
  void take(const JobQueue::Share& share);
  // Its room does not return by this, as its tasks can end at different times, or be lost.
  void drop(const JobQueue::Share& share);
  // More room on each of so many agents from `first` on.
  void release(std::uint32_t first, std::uint32_t agents, const NodeCapacity& room);
  // The agent has no free room any more.
  void clear(std::uint32_t agent);

  // Valid until the blocks change, like indices.
  [[nodiscard]] std::span<JobQueue::Agent> all() { return blocks_; }
  // The index of the share's first block, and that after its last.
  [[nodiscard]] std::pair<std::uint32_t, std::uint32_t> under(const JobQueue::Share& share) const;

 private:
  [[nodiscard]] std::uint32_t index_from(std::uint32_t agent) const;

  std::vector<JobQueue::Agent> blocks_;
  std::vector<std::uint32_t> edges_{0};  // By agent: the shares that begin at it or end before it.
};

}  // namespace meseta
