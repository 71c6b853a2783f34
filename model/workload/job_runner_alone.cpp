// The part of JobRunner that keeps its offers as blocks of agents, see Terms::alone.
#include <algorithm>

#include "model/workload/agent_blocks.hpp"
#include "model/workload/job_runner.hpp"

namespace meseta {

void JobRunner::own(std::uint32_t agent, const Offer& offer, Calls& calls) {
  lose_silent_tasks(agent, calls);
  first_try_ = true;
  blocks_->add(agent, NodeCapacity::of(offer.resources), held_.agents()[agent].model);
  const std::uint32_t of = held_.agent_class(agent);
  if (of >= agents_of_class_.size()) agents_of_class_.resize(of + std::size_t{1});
  std::vector<std::uint32_t>& agents = agents_of_class_[of];
  const auto place = std::lower_bound(agents.begin(), agents.end(), agent);
  if (place == agents.end() || *place != agent) agents.insert(place, agent);
  meet(agent);
  await_host();
}

void JobRunner::disown(std::uint32_t agent) {
  give_up(agent);
  blocks_->clear(agent);
  std::erase(agents_of_class_[held_.agent_class(agent)], agent);
}

// Returns the number of tasks that fit.
std::uint64_t JobRunner::look_at_blocks(const JobQueue::Job& job, std::vector<Seen>& seen) {
  const Need& need = queue_.need(job.need);
  std::uint64_t copies = 0;
  for (const JobQueue::Agent& block : blocks_->all()) {
    if (!need.accepts(block.model)) continue;
    copies += std::uint64_t{block.count} * block.free.copies(need, job.tasks);
    const Obstacle lack = block.free.lack(need);
    if (block.count == 1) {
      if (held_.has(block.first)) seen.push_back({held_.agent_class(block.first), lack});
      continue;
    }
    for (std::uint32_t of = 0; of < agents_of_class_.size(); ++of) {
      const std::vector<std::uint32_t>& agents = agents_of_class_[of];
      const auto from = std::lower_bound(agents.begin(), agents.end(), block.first);
      const auto to = std::lower_bound(from, agents.end(), block.first + block.count);
      seen.push_back({of, lack, static_cast<std::uint32_t>(to - from)});
    }
  }
  return copies;
}

}  // namespace meseta
