// HeldOffers is the offers that a framework has not answered yet, as free room by agent.
//
// It also knows whether this picture is complete. What a task has released, and what a launch has
// left of an offer, is offered a moment later. Until then the agent owes it:
//
//     offered + used by own tasks  <  the most that the agent has given so far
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
  // `classes` must outlive this. Agents have the numbers that it gives them.
  explicit HeldOffers(AgentClasses& classes) : classes_(classes) {}

  std::uint32_t add(const Offer& offer);  // Returns the number of its agent.
  // It need not be held. If it is, returns the number of its agent.
  std::optional<std::uint32_t> rescind(OfferId offer);
  // Gives up the offers of one agent, or of all, and returns them.
  [[nodiscard]] std::vector<OfferId> take(std::uint32_t agent);
  [[nodiscard]] std::vector<OfferId> take_all();
  void take(std::uint32_t agent, std::vector<OfferId>& ids);  // Appends them.
  // So many tasks begin to use the agent. Negative: they have ended.
  void use(std::uint32_t agent, const Need& need, std::int64_t tasks);

  [[nodiscard]] bool empty() const { return count_ == 0; }
  [[nodiscard]] bool complete() const { return !books_.empty() && owing_ == 0; }
  // What is owed will not come.
  void write_off();

  [[nodiscard]] std::span<JobQueue::Agent> agents() { return rooms_; }
  [[nodiscard]] AgentId id(std::uint32_t agent) const { return books_[agent].id; }
  [[nodiscard]] std::uint32_t agent_class(std::uint32_t agent) const {
    return books_[agent].agent_class;
  }
  // Whether the framework has an offer or a task there.
  [[nodiscard]] bool has(std::uint32_t agent) const {
    return !books_[agent].offers.empty() || books_[agent].tasks > 0;
  }

 private:
  struct Held {
    OfferId id;
    NodeCapacity room;
  };
  struct Listed {
    OfferId id;
    std::uint32_t agent = 0;
  };
  struct Amounts {
    std::int64_t cpus = 0;
    std::int64_t mem = 0;
  };
  struct Book {
    AgentId id;  // Invalid before its first offer.
    std::uint32_t agent_class = 0;
    std::vector<Held> offers;
    std::int64_t tasks = 0;
    Amounts used;
    Amounts expected;
    Amounts total;
    bool owes = false;
  };

  void list(Listed offer);
  [[nodiscard]] bool holds(const Listed& offer) const;
  void review(std::uint32_t agent);

  AgentClasses& classes_;
  std::vector<JobQueue::Agent> rooms_;
  std::vector<Book> books_;
  // Offers with their agents, sorted. Those that it no longer holds are removed from time to time.
  std::vector<Listed> listed_;
  std::size_t count_ = 0;    // Number of held offers.
  std::uint32_t owing_ = 0;  // Number of agents.
};

}  // namespace meseta
