#include "model/workload/own_offers.hpp"

#include <algorithm>

namespace meseta {

void JobRunner::OwnOffers::start(const Job& job, std::span<const JobQueue::Share> shares) {
  run(place(job, shares, JobPieces(shares)));
}

void JobRunner::OwnOffers::hold(std::span<const Offer> offers, Calls& calls) {
  for (const Offer& offer : offers) own(held().add(offer), offer, calls);
}

void JobRunner::OwnOffers::own(std::uint32_t agent, const Offer& offer, Calls& calls) {
  lose_silent_tasks(agent, calls);
  blocks_.add(agent, NodeCapacity::of(offer.resources), held().agents()[agent].model);
  const std::uint32_t of = held().agent_class(agent);
  if (of >= agents_of_class_.size()) agents_of_class_.resize(of + std::size_t{1});
  std::vector<std::uint32_t>& agents = agents_of_class_[of];
  const auto place = std::lower_bound(agents.begin(), agents.end(), agent);
  if (place == agents.end() || *place != agent) agents.insert(place, agent);
  add_agent(agent);
  await_host();
}

void JobRunner::OwnOffers::on_rescinded(std::uint32_t agent) {
  lose_agent(agent);
  blocks_.clear(agent);
  std::erase(agents_of_class_[held().agent_class(agent)], agent);
}

std::uint64_t JobRunner::OwnOffers::inspect_capacity(const JobQueue::Job& job,
                                                     std::vector<Seen>& seen) {
  const Need& need = need_of(job);
  std::uint64_t copies = 0;
  // For each class, the number of agents that have been added to `seen`.
  std::vector<std::uint32_t> open(agents_of_class_.size());
  const auto see = [&](const Seen& some) {
    seen.push_back(some);
    open[some.agent_class] += some.agents;
  };
  blocks_.visit_open(need, [&](const AgentBlocks::Block& block) {
    if (!need.accepts(block.model)) return true;
    copies += std::uint64_t{block.count} * block.free.copies(need, job.tasks);
    const Obstacle lack = block.free.lack(need);
    if (block.count == 1) {
      if (held().has(block.first)) see({held().agent_class(block.first), lack});
      return true;
    }
    for (std::uint32_t of = 0; of < agents_of_class_.size(); ++of) {
      const std::vector<std::uint32_t>& agents = agents_of_class_[of];
      const auto from = std::lower_bound(agents.begin(), agents.end(), block.first);
      const auto to = std::lower_bound(from, agents.end(), block.first + block.count);
      see({of, lack, static_cast<std::uint32_t>(to - from)});
    }
    return true;
  });
  for (std::uint32_t of = 0; of < agents_of_class_.size(); ++of) {
    const auto all = static_cast<std::uint32_t>(agents_of_class_[of].size());
    if (all <= open[of] || !need.accepts(runner_.classes().model(of))) continue;
    seen.push_back({of, Obstacle::NoCpus, all - open[of]});
  }
  return copies;
}

// Delays the next decision until another alarm at the same simulated time. A machine may have gone
// down at this instant or before its offer arrived, and the JobHost's message about that must be
// handled before the decision.
void JobRunner::OwnOffers::await_host() { awaits_host_ = runner_.terms_.loses_agents; }

bool JobRunner::OwnOffers::catch_up(Calls& calls) {
  if (std::exchange(awaits_host_, false)) return false;
  end_due_jobs(calls);
  return true;
}

// lose_agent() was already called for the agent when its offer was rescinded.
void JobRunner::OwnOffers::on_agent_failed(AgentId agent, Calls& calls) {
  lose_silent_tasks(number_of(agent), calls);
}

// Returns the resources directly to `blocks_`. This replaces the offer that the master would make.
void JobRunner::OwnOffers::release(const Job&, const JobPieces& ended, const JobPieces&, TaskState,
                                   Calls&) {
  for (const JobPieces::Piece& piece : ended.all()) {
    blocks_.release(piece.agent, piece.agents, piece.capacity);
  }
  runner_.changed_ = released_ = true;
}

// Adding and removing the lost tasks makes HeldOffers expect their resources in a later offer. The
// view of the free resources then counts as incomplete, so no job overtakes another before the
// stopped jobs are back in the queue.
void JobRunner::OwnOffers::release_lost(const Job& job, const JobPieces::Piece& piece) {
  held().use(piece.agent, need_of(job.entry), piece.tasks());
  held().use(piece.agent, need_of(job.entry), -std::int64_t{piece.tasks()});
}

}  // namespace meseta
