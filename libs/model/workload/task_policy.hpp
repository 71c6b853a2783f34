// TaskPolicy is a custom policy that only decides which waiting tasks are launched, and where.
//
// The tasks come from the framework's `batch`, `service` or `trace` in the scenario. Meseta does
// the rest: it declines unused offers, tracks the tasks, resubmits lost tasks and measures their
// times.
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
  // The task's number, counted from 0. A task that is submitted again keeps its number.
  std::uint32_t number = 0;
  Text name;
  const Demand* needs = nullptr;
  Time since;
  // The run time that the user estimated in the trace, or else the task's true run time. Unset if
  // there is no estimate and the task never ends by itself.
  std::optional<Duration> estimate;
};

// Round gives a TaskPolicy access to one message with offers. An offer is identified by its index,
// from 0 to offers() - 1.
class Round {
 public:
  [[nodiscard]] virtual Time now() const = 0;
  // Returns the waiting tasks, ordered by priority (highest first) and then by waiting time
  // (longest first). Tasks that no agent can ever run are left out. The list does not change during
  // a round.
  [[nodiscard]] virtual const std::list<WaitingTask>& waiting() const = 0;

  [[nodiscard]] virtual std::size_t offers() const = 0;
  [[nodiscard]] virtual const Offer& offer(std::size_t index) const = 0;
  // Returns what remains of the offer after the launches in this round.
  [[nodiscard]] virtual const Resources& left(std::size_t offer) const = 0;
  // Returns the number of tasks that the framework has on the offer's agent.
  [[nodiscard]] virtual std::uint32_t tasks_on(std::size_t offer) const = 0;
  [[nodiscard]] virtual bool fits(const WaitingTask& task, std::size_t offer) = 0;

  // Launches the task in the given offer. The overload without `offer` uses the offer that the
  // framework's `placement` setting chooses. Returns false if the task does not fit or is not
  // waiting any more.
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
  // Called when offers arrive while tasks are waiting. Resources that the policy does not use are
  // offered again after `refuse_seconds`.
  virtual void decide(Round& round) = 0;
  // Called when a launched task has ended or was lost.
  virtual void ended(std::uint32_t /*number*/, TaskState /*state*/, Time /*now*/) {}
};

}  // namespace meseta
