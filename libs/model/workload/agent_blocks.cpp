#include "model/workload/agent_blocks.hpp"

#include <bit>

#include "engine/base/check.hpp"

namespace meseta {

std::uint32_t AgentBlocks::first_of(std::uint32_t agent) const {
  std::uint32_t word = agent / 64;
  std::uint64_t bits = block_starts_[word] & (UINT64_MAX >> (63 - agent % 64));
  while (bits == 0) bits = block_starts_[--word];
  return word * 64 + 63 - static_cast<std::uint32_t>(std::countl_zero(bits));
}

void AgentBlocks::mark_first(std::uint32_t agent, bool first) {
  const std::uint64_t bit = std::uint64_t{1} << (agent % 64);
  block_starts_[agent / 64] =
      first ? block_starts_[agent / 64] | bit : block_starts_[agent / 64] & ~bit;
  first&& blocks_[agent].free.cpus > 0 ? open_.set(agent) : open_.clear(agent);
}

void AgentBlocks::add(std::uint32_t agent, const NodeCapacity& capacity, const Text& model) {
  CHECK(agent <= blocks_.size());
  if (agent == blocks_.size()) {
    blocks_.push_back({.model = model, .first = agent});
    block_starts_.resize(agent / 64 + 1);
    edges_.push_back(0);
    mark_first(agent, true);
  }
  release(agent, 1, capacity);
}

void AgentBlocks::cut(const JobQueue::Share& share) {
  cut_at(share.agent);
  cut_at(share.agent + share.agents);
}

void AgentBlocks::cut_at(std::uint32_t agent) {
  if (agent == blocks_.size()) return;
  Block& before = blocks_[first_of(agent)];
  if (before.first == agent) return;
  Block& rest = blocks_[agent] = before;
  before.count = agent - before.first;
  rest.first = agent;
  rest.count -= before.count;
  mark_first(agent, true);
  joinable_.set(agent);
}

// If no share begins or ends between two blocks, the same shares cover both blocks. Their expected
// capacities are then equal and need no comparison.
void AgentBlocks::join() {
  joinable_.for_each([this](std::uint32_t agent) {
    if (agent == 0 || agent == blocks_.size() || edges_[agent] > 0) return;
    Block& before = blocks_[first_of(agent - 1)];
    const Block& block = blocks_[agent];
    if (before.free != block.free || before.model != block.model) return;
    before.count += block.count;
    mark_first(agent, false);
  });
  joinable_.clear();
}

template <class Edit>
void AgentBlocks::edit_free(std::uint32_t first, std::uint32_t agents, Edit edit) {
  // Drop the log when it has more changes than there are agents, because applying them all would
  // take longer than counting from scratch.
  if (changes_.size() > 2 * blocks_.size()) {
    dropped_changes_ += changes_.size();
    changes_.clear();
  }
  for (std::uint32_t agent = first; agent < first + agents; agent += blocks_[agent].count) {
    Block& block = blocks_[agent];
    changes_.push_back({block.free, agent, -std::int64_t{block.count}});
    edit(block.free);
    changes_.push_back({block.free, agent, block.count});
    block.free.cpus > 0 ? open_.set(agent) : open_.clear(agent);
    joinable_.set(agent);
    update_future_copies(block);
  }
  joinable_.set(first + agents);
}

void AgentBlocks::take(const JobQueue::Share& share) {
  ++edges_[share.agent];
  ++edges_[share.agent + share.agents];
  edit_free(share.agent, share.agents, [&](NodeCapacity& free) {
    free.subtract(share.room);
    CHECK(free.cpus >= 0 && free.mem >= 0 && free.disk >= 0);
  });
}

void AgentBlocks::drop(const JobQueue::Share& share) {
  for (const std::uint32_t edge : {share.agent, share.agent + share.agents}) {
    if (--edges_[edge] == 0) joinable_.set(edge);
  }
}

void AgentBlocks::release(std::uint32_t first, std::uint32_t agents, const NodeCapacity& capacity) {
  cut_at(first);
  cut_at(first + agents);
  edit_free(first, agents, [&](NodeCapacity& free) { free.add(capacity); });
}

void AgentBlocks::clear(std::uint32_t agent) {
  cut_at(agent);
  cut_at(agent + 1);
  edit_free(agent, 1, [](NodeCapacity& free) { free = {}; });
}

void AgentBlocks::count(const Need& need, JobQueue::Count& count) const {
  const std::uint64_t changes = dropped_changes_ + changes_.size();
  if (count.changes < dropped_changes_ || changes - count.changes > open_.count()) {
    count.copies = 0;
    visit_open(need, [&](const Block& block) {
      count.copies += std::uint64_t{block.count} * block.copies(need);
      return true;
    });
  } else {
    for (const Change& change : std::span(changes_).subspan(count.changes - dropped_changes_)) {
      if (!need.accepts(blocks_[change.agent].model)) continue;
      count.copies +=
          static_cast<std::uint64_t>(change.agents) * change.free.copies(need, UINT32_MAX);
    }
  }
  count.changes = changes;
}

std::uint32_t AgentBlocks::future_copies_in(const Block& block, const NodeCapacity& less) const {
  if (watched_ == nullptr || !watched_->accepts(block.model)) return 0;
  NodeCapacity future_free{.cpus = block.free.cpus + block.expected.cpus - less.cpus,
                           .mem = block.free.mem + block.expected.mem - less.mem,
                           .disk = block.free.disk + block.expected.disk - less.disk};
  if (watched_->cards > 0) {
    future_free.cards = block.free.cards;
    future_free.cards.add(block.expected.cards);
    future_free.cards.subtract(less.cards);
  }
  return future_free.copies(*watched_, UINT32_MAX);
}

void AgentBlocks::update_future_copies(Block& block) {
  future_copies_ -= std::uint64_t{block.count} * block.future_copies;
  block.future_copies = future_copies_in(block, {});
  future_copies_ += std::uint64_t{block.count} * block.future_copies;
}

void AgentBlocks::expect(std::span<const JobQueue::Share> shares) {
  for (const JobQueue::Share& share : shares) {
    const std::uint32_t end = share.agent + share.agents;
    for (std::uint32_t agent = share.agent; agent < end; agent += blocks_[agent].count) {
      blocks_[agent].expected.add(share.room);
      update_future_copies(blocks_[agent]);
    }
  }
}

void AgentBlocks::unexpect(std::span<const JobQueue::Share> shares) {
  for (const JobQueue::Share& share : shares) {
    const std::uint32_t end = share.agent + share.agents;
    for (std::uint32_t agent = share.agent; agent < end; agent += blocks_[agent].count) {
      blocks_[agent].expected.subtract(share.room);
      update_future_copies(blocks_[agent]);
    }
  }
}

void AgentBlocks::clear_expected() {
  for (std::uint32_t agent = 0; agent < blocks_.size(); agent += blocks_[agent].count) {
    blocks_[agent].expected = {};
    update_future_copies(blocks_[agent]);
  }
}

void AgentBlocks::watch(const Need& need) {
  if (watched_ == &need) return;
  watched_ = &need;
  for (std::uint32_t agent = 0; agent < blocks_.size(); agent += blocks_[agent].count) {
    update_future_copies(blocks_[agent]);
  }
}

std::uint64_t AgentBlocks::future_copies_without(std::span<const JobQueue::Share> shares) const {
  std::uint64_t left = future_copies_;
  for (const JobQueue::Share& share : shares) {
    const std::uint32_t end = share.agent + share.agents;
    for (std::uint32_t agent = share.agent; agent < end; agent += blocks_[agent].count) {
      const Block& block = blocks_[agent];
      left -= std::uint64_t{block.count} * block.future_copies;
      left += std::uint64_t{block.count} * future_copies_in(block, share.room);
    }
  }
  return left;
}

}  // namespace meseta
