// HeldOffers keeps the offers that a framework has not answered yet, and sums them up as the free
// capacity of each agent.
//
// It also tracks whether this view is complete. The resources that an ended task releases, and the
// part of an offer that a launch leaves unused, are offered again a moment later. Until then, the
// agent is said to "owe" those resources:
//
//     offered + used by own tasks  <  the highest value that this sum has had on the agent
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "engine/event/info.hpp"
#include "model/workload/agent_classes.hpp"
#include "model/workload/job_queue.hpp"

namespace meseta {

class HeldOffers {
 public:
  // `classes` must outlive this object. Agents are identified by the numbers that `classes`
  // assigns.
  explicit HeldOffers(AgentClasses& classes) : classes_(classes) {}

  std::uint32_t add(const Offer& offer);  // Holds the offer, and returns the number of its agent.
  // Drops a rescinded offer and returns the number of its agent. Returns nullopt if the offer is
  // not held.
  std::optional<std::uint32_t> rescind(OfferId offer);
  // Removes the offers of one agent, or of all agents, and returns their ids.
  [[nodiscard]] std::vector<OfferId> take(std::uint32_t agent);
  [[nodiscard]] std::vector<OfferId> take_all();
  // Removes the offers of one agent, and appends their ids to `ids`.
  void take(std::uint32_t agent, std::vector<OfferId>& ids);
  // Records that `tasks` tasks of `need` start to use the agent. A negative number means that so
  // many tasks have ended.
  void use(std::uint32_t agent, const Need& need, std::int64_t tasks);

  [[nodiscard]] bool empty() const { return count_ == 0; }
  [[nodiscard]] bool complete() const { return !ledgers_.empty() && awaiting_offers_ == 0; }
  // Stops waiting for released resources that have not been offered again, so that the view counts
  // as complete.
  void write_off();

  [[nodiscard]] std::span<JobQueue::Agent> agents() { return capacities_; }
  [[nodiscard]] AgentId id(std::uint32_t agent) const { return ledgers_[agent].id; }
  [[nodiscard]] std::uint32_t agent_class(std::uint32_t agent) const {
    return ledgers_[agent].agent_class;
  }
  // Returns true if the framework holds an offer from the agent or has a task on it.
  [[nodiscard]] bool has(std::uint32_t agent) const {
    return !ledgers_[agent].offers.empty() || ledgers_[agent].tasks > 0;
  }

 private:
  struct Held {
    OfferId id;
    NodeCapacity capacity;
  };
  struct Listed {
    OfferId id;
    std::uint32_t agent = 0;
  };
  struct Amounts {
    std::int64_t cpus = 0;
    std::int64_t mem = 0;
  };
  struct AgentLedger {
    AgentId id;  // Invalid until the agent's first offer arrives.
    std::uint32_t agent_class = 0;
    std::vector<Held> offers;
    std::int64_t tasks = 0;
    Amounts used;
    Amounts expected;
    Amounts total;
    bool awaits_offer = false;
  };

  void list(Listed offer);
  [[nodiscard]] bool holds(const Listed& offer) const;
  void update_expected(std::uint32_t agent);

  AgentClasses& classes_;
  std::vector<JobQueue::Agent> capacities_;
  std::vector<AgentLedger> ledgers_;
  // The offers with their agents, sorted by offer id. The list can contain offers that are not held
  // any more, which are purged from time to time.
  std::vector<Listed> listed_;
  std::size_t count_ = 0;  // The number of held offers.
  // The number of agents that have released resources which have not been offered again yet.
  std::uint32_t awaiting_offers_ = 0;
};

}  // namespace meseta
