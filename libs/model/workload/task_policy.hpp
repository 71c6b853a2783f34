// TaskPolicy is a custom policy that only decides which waiting tasks are launched, and where.
//
// The tasks come from the `batch`, `service` or `trace` of its framework in the scenario. Meseta
// declines unused offers, follows the tasks, submits lost ones again and measures their times.
#pragma once

#include <cstddef>
#include <cstdint>
#include <list>
#include <optional>

#include "engine/event/info.hpp"
#include "engine/event/task_state.hpp"
#include "model/workload/demand.hpp"
#include "model/workload/invariants.hpp"

namespace meseta {

struct WaitingTask {
  std::uint32_t number = 0;  // Counted from 0. A task that is submitted again keeps it.
  Text name;
  const Demand* needs = nullptr;
  Time since;
  // What the trace says that its user expects, or else its true running time. Without: it does not
  // end by itself.
  std::optional<Duration> estimate;
};

// Round is one message with offers. An offer is named by its index, below offers().
class Round {
 public:
  [[nodiscard]] virtual Time now() const = 0;
  // The highest priority first, then the longest waiting, without tasks that are too large for
  // every agent. The list does not change during a round.
  [[nodiscard]] virtual const std::list<WaitingTask>& waiting() const = 0;

  [[nodiscard]] virtual std::size_t offers() const = 0;
  [[nodiscard]] virtual const Offer& offer(std::size_t index) const = 0;
  // What the launches of this round have left of an offer.
  [[nodiscard]] virtual const Resources& left(std::size_t offer) const = 0;
  // The number of tasks that the framework has on the agent of an offer.
  [[nodiscard]] virtual std::uint32_t tasks_on(std::size_t offer) const = 0;
  [[nodiscard]] virtual bool fits(const WaitingTask& task, std::size_t offer) = 0;

  // Launches the task on this offer, or on the one that the framework's `placement` chooses. False
  // if it does not fit, or no longer waits.
  virtual bool launch(const WaitingTask& task, std::size_t offer) = 0;
  virtual bool launch(const WaitingTask& task) = 0;

 protected:
  Round() = default;
  Round(const Round&) = default;
  Round& operator=(const Round&) = default;
  ~Round() = default;
};

class TaskPolicy : public Invariants {
 public:
  // Called when offers arrive while tasks wait. What it does not use is offered again after
  // `refuse_seconds`.
  virtual void decide(Round& round) = 0;
  // A launched task has ended, or was lost.
  virtual void ended(std::uint32_t /*number*/, TaskState /*state*/, Time /*now*/) {}
};

}  // namespace meseta
