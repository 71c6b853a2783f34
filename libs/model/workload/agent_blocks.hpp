// AgentBlocks is the free room of many agents, as blocks of neighbours that are alike.
//
//     agents   0 1 2 3 4 5 6 7 8 9 ...
//     blocks  | full    |2| free                a job with 22 tasks, on agents with four CPUs
//
// So a job costs as much as it has blocks, on however many agents it runs. Sums over all blocks
// follow each change, so it does not matter either how many blocks other jobs have.
//
// It also knows the room of one later moment: what is free, and that of the expected shares.
//
// 1. The blocks leave no agent out. A block is named by its first agent.
// 2. A share that is taken covers whole blocks, until it is dropped.
// 3. Only a share that is taken can be expected.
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
    NodeCapacity free;  // Of each agent, like `expected`.
    NodeCapacity expected;
    Text model;
    std::uint32_t first = 0;
    std::uint32_t count = 1;
    std::uint32_t later = 0;  // The tasks of the watched need that fit on each agent then.

    // The tasks that fit on each agent now, but at most `most`.
    [[nodiscard]] std::uint32_t copies(const Need& need, std::uint32_t most = UINT32_MAX) const {
      return need.accepts(model) ? free.copies(need, most) : 0;
    }
  };

  // More room on a known agent, or on the one with the next number.
  void add(std::uint32_t agent, const NodeCapacity& room, const Text& model);

  // Makes the share's agents whole blocks.
  void cut(const JobQueue::Share& share);
  // Joins the blocks that need not be apart.
  void join();

  // The share must be cut.
  void take(const JobQueue::Share& share);
  // Its room does not return by this, as its tasks can end at different times, or be lost.
  void drop(const JobQueue::Share& share);
  // More room on each of so many agents from `first` on.
  void release(std::uint32_t first, std::uint32_t agents, const NodeCapacity& room);
  // The agent has no free room any more.
  void clear(std::uint32_t agent);

  // Brings the count up to date, at the cost of the changes since then. It must be of this need.
  void count(const Need& need, JobQueue::Count& count) const;
  // Calls `visit` with the blocks in their order until it returns false. If the need has CPUs, it
  // leaves out the blocks without a free one.
  template <class Visit>
  void visit_open(const Need& need, Visit&& visit) const {
    if (need.cpus > 0) {
      (void)open_.first_where([&](std::uint32_t first) { return !visit(blocks_[first]); });
      return;
    }
    std::uint32_t first = 0;
    while (first < blocks_.size() && visit(blocks_[first])) first += blocks_[first].count;
  }

  // The room of the shares is free at the later moment; it is not.
  void expect(std::span<const JobQueue::Share> shares);
  void unexpect(std::span<const JobQueue::Share> shares);
  void expect_nothing();
  // The need must outlive this. Another than before costs a look at all blocks.
  void watch(const Need& need);
  // The tasks of the watched need that fit at the later moment.
  [[nodiscard]] std::uint64_t later() const { return later_; }
  // The same without the room of these shares, which must be cut.
  [[nodiscard]] std::uint64_t later_without(std::span<const JobQueue::Share> shares) const;

 private:
  // So many agents have come to have this free room. Negative: they no longer have it.
  struct Change {
    NodeCapacity free;
    std::uint32_t agent = 0;  // One with their model.
    std::int64_t agents = 0;
  };

  [[nodiscard]] std::uint32_t first_of(std::uint32_t agent) const;
  void mark_first(std::uint32_t agent, bool first);
  void cut_at(std::uint32_t agent);
  template <class Edit>
  void edit_free(std::uint32_t first, std::uint32_t agents, Edit edit);
  [[nodiscard]] std::uint32_t copies_later(const Block& block, const NodeCapacity& less) const;
  void update_later(Block& block);

  std::vector<Block> blocks_;            // By agent. Of all but the first only the model is valid.
  std::vector<std::uint64_t> firsts_;    // A bit for each agent: whether a block begins with it.
  std::vector<std::uint32_t> edges_{0};  // By agent: the shares that begin at it or end before it.
  Bits open_;                            // The blocks with free CPUs.
  Bits joinable_;                        // The agents whose block may have become like the last.
  std::vector<Change> changes_;          // The latest ones.
  std::uint64_t forgotten_ = 0;          // Number of earlier changes.
  const Need* watched_ = nullptr;
  std::uint64_t later_ = 0;
};

}  // namespace meseta
