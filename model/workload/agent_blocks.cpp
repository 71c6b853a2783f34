#include "model/workload/agent_blocks.hpp"

#include <algorithm>

#include "engine/base/check.hpp"

namespace meseta {

// The first block that begins with the agent or after it.
std::uint32_t AgentBlocks::index_from(std::uint32_t agent) const {
  const auto before = [agent](const JobQueue::Agent& block) { return block.first < agent; };
  return static_cast<std::uint32_t>(std::partition_point(blocks_.begin(), blocks_.end(), before) -
                                    blocks_.begin());
}

void AgentBlocks::add(std::uint32_t agent, const NodeCapacity& room, const Text& model) {
  CHECK(agent < edges_.size());
  if (agent + 1 == edges_.size()) {
    blocks_.push_back({.model = model, .first = agent});
    edges_.push_back(0);
  }
  release(agent, 1, room);
}

void AgentBlocks::release(std::uint32_t first, std::uint32_t agents, const NodeCapacity& room) {
  cut(first);
  cut(first + agents);
  for (auto [block, end] = under({.agent = first, .agents = agents}); block < end; ++block) {
    blocks_[block].free.add(room);
  }
}

void AgentBlocks::clear(std::uint32_t agent) {
  cut(agent);
  cut(agent + 1);
  blocks_[index_from(agent)].free = {};
}

std::optional<std::uint32_t> AgentBlocks::cut(std::uint32_t agent) {
  const std::uint32_t index = index_from(agent);
  if (index == 0) return std::nullopt;
  JobQueue::Agent& before = blocks_[index - 1];
  const std::uint32_t kept = agent - before.first;
  if (kept == before.count) return std::nullopt;
  JobQueue::Agent rest = before;
  rest.first = agent;
  rest.count -= kept;
  before.count = kept;
  blocks_.insert(blocks_.begin() + index, std::move(rest));
  return index;
}

void AgentBlocks::join() {
  if (blocks_.empty()) return;
  std::size_t last = 0;
  for (std::size_t i = 1; i < blocks_.size(); ++i) {
    JobQueue::Agent& next = blocks_[i];
    JobQueue::Agent& block = blocks_[last];
    if (edges_[next.first] == 0 && next.free == block.free && next.model == block.model) {
      block.count += next.count;
    } else if (++last != i) {
      blocks_[last] = std::move(next);
    }
  }
  blocks_.resize(last + 1);
}

std::pair<std::uint32_t, std::uint32_t> AgentBlocks::under(const JobQueue::Share& share) const {
  return {index_from(share.agent), index_from(share.agent + share.agents)};
}

void AgentBlocks::take(const JobQueue::Share& share) {
  ++edges_[share.agent];
  ++edges_[share.agent + share.agents];
  for (auto [block, end] = under(share); block < end; ++block) {
    NodeCapacity& free = blocks_[block].free;
    free.subtract(share.room);
    CHECK(free.cpus >= 0 && free.mem >= 0 && free.disk >= 0);
  }
}

void AgentBlocks::drop(const JobQueue::Share& share) {
  --edges_[share.agent];
  --edges_[share.agent + share.agents];
}

}  // namespace meseta
