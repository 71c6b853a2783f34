// AgentBlocks tracks the free capacity of many agents. It groups consecutive agents that have the
// same free capacity into blocks.
//
//     agents   0 1 2 3 4 5 6 7 8 9 ...
//     blocks  | full    |2| free                a job with 22 tasks, on agents with four CPUs
//
// The time to place a job therefore depends on the number of blocks that the job uses, not on its
// number of agents. Totals over all blocks are updated with each change, so the number of blocks
// that other jobs use does not matter either.
//
// For backfilling, the class also tracks the capacity at one future time. That capacity is what is
// free now, plus the resources of the "expected" shares, whose jobs should have ended by then. A
// share is a job's tasks on a range of agents (JobQueue::Share).
//
// Invariants:
// 1. Every agent belongs to a block. A block is identified by its first agent.
// 2. From take() until drop(), a share covers only whole blocks.
// 3. Only a share that has been passed to take() can be expected.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "engine/allocator/bits.hpp"
#include "model/workload/job_queue.hpp"

namespace meseta {

class AgentBlocks {
 public:
  struct Block {
    // The free capacity of each agent in the block. `expected` is also per agent.
    NodeCapacity free;
    NodeCapacity expected;
    Text model;
    std::uint32_t first = 0;
    std::uint32_t count = 1;
    // The number of tasks of the need given to watch() that fit on each agent at the future time.
    std::uint32_t future_copies = 0;

    // Returns the number of tasks of `need` that currently fit on each agent, capped at `most`.
    [[nodiscard]] std::uint32_t copies(const Need& need, std::uint32_t most = UINT32_MAX) const {
      return need.accepts(model) ? free.copies(need, most) : 0;
    }
  };

  // Adds `capacity` to the free capacity of an agent. The agent must be known already or have the
  // next unused number.
  void add(std::uint32_t agent, const NodeCapacity& capacity, const Text& model);

  // Splits blocks at both ends of the share, so that the share's agents form whole blocks.
  void cut(const JobQueue::Share& share);
  // Merges adjacent blocks that have the same free capacity and GPU model, unless a taken share
  // begins or ends between them.
  void join();

  // Subtracts the share's resources from the free capacity. cut() must have been called for the
  // share.
  void take(const JobQueue::Share& share);
  // Forgets a share that was passed to take(). This does not free the share's resources, because
  // its tasks can end at different times or be lost. Use release() to free them.
  void drop(const JobQueue::Share& share);
  // Adds `capacity` to the free capacity of each of `agents` consecutive agents, starting at
  // `first`.
  void release(std::uint32_t first, std::uint32_t agents, const NodeCapacity& capacity);
  // Sets the agent's free capacity to zero.
  void clear(std::uint32_t agent);

  // Updates `count` to the number of tasks of `need` that currently fit. The work depends on the
  // number of changes since `count` was last updated. `count` must always be used with the same
  // need.
  void count(const Need& need, JobQueue::Count& count) const;
  // Calls `visit` for each block in order, until `visit` returns false. If `need` requires CPUs,
  // blocks without free CPUs are skipped.
  template <class Visit>
  void visit_open(const Need& need, Visit&& visit) const {
    if (need.cpus > 0) {
      (void)open_.first_where([&](std::uint32_t first) { return !visit(blocks_[first]); });
      return;
    }
    std::uint32_t first = 0;
    while (first < blocks_.size() && visit(blocks_[first])) first += blocks_[first].count;
  }

  // expect() marks the resources of the shares as free at the future time, and unexpect() undoes
  // that.
  void expect(std::span<const JobQueue::Share> shares);
  void unexpect(std::span<const JobQueue::Share> shares);
  void clear_expected();
  // Selects the need for which future_copies() counts tasks. `need` must outlive this object.
  // Switching to a different need requires a pass over all blocks.
  void watch(const Need& need);
  // Returns the number of tasks of the need given to watch() that fit at the future time.
  [[nodiscard]] std::uint64_t future_copies() const { return future_copies_; }
  // Returns the value that future_copies() would have if the resources of `shares` were still in
  // use at the future time. cut() must have been called for the shares.
  [[nodiscard]] std::uint64_t future_copies_without(std::span<const JobQueue::Share> shares) const;

 private:
  // An entry in the log of changes: `agents` more agents have the free capacity `free`. If `agents`
  // is negative, that many fewer agents have it.
  struct Change {
    NodeCapacity free;
    std::uint32_t agent = 0;  // One of the changed agents, used to look up their GPU model.
    std::int64_t agents = 0;
  };

  [[nodiscard]] std::uint32_t first_of(std::uint32_t agent) const;
  void mark_first(std::uint32_t agent, bool first);
  void cut_at(std::uint32_t agent);
  template <class Edit>
  void edit_free(std::uint32_t first, std::uint32_t agents, Edit edit);
  [[nodiscard]] std::uint32_t future_copies_in(const Block& block, const NodeCapacity& less) const;
  void update_future_copies(Block& block);

  // The blocks, indexed by their first agent. In the entries of all other agents, only `model` is
  // valid.
  std::vector<Block> blocks_;
  // A bitmap with one bit for each agent, which is set if a block begins at that agent.
  std::vector<std::uint64_t> block_starts_;
  // For each agent, the number of taken shares that begin at the agent or end just before it.
  std::vector<std::uint32_t> edges_{0};
  Bits open_;  // The first agents of the blocks that have free CPUs.
  // The first agents of the blocks that may have become equal to the preceding block.
  Bits joinable_;
  std::vector<Change> changes_;  // The most recent changes, which count() applies.
  std::uint64_t dropped_changes_ =
      0;  // The number of older changes that were dropped from `changes_`.
  const Need* watched_ = nullptr;
  std::uint64_t future_copies_ = 0;
};

}  // namespace meseta
