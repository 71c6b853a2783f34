// Outcomes holds the results of operations, and keeps each result until it is acknowledged.
//
// StatusUpdates schedules the sending of outcomes together with task updates. It identifies a task
// by its slot and an outcome by its number, so these numbers start at kFirst, which no slot
// reaches. There are few outcomes, so they are searched linearly.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/agent/status_updates.hpp"
#include "engine/event/operation.hpp"

namespace meseta {

struct Outcome {
  OperationStatus status;  // The operation's result. If it has no valid uuid, this entry is free.
  // The stream that resends the status, or kNone if the status has not been queued for sending yet.
  StatusUpdates::Stream stream = StatusUpdates::kNone;
};

class Outcomes {
 public:
  using Number = std::uint32_t;
  static constexpr Number kFirst = Number{1} << 31U;

  Number add(OperationStatus status);
  void remove(Number number) { (*this)[number] = {}; }

  // Returns the number of the outcome of the operation with this uuid, or 0 if there is none.
  [[nodiscard]] Number find(const Uuid& uuid) const;
  // Returns the numbers of the outcomes that have not been sent yet.
  [[nodiscard]] std::vector<Number> unsent() const;
  [[deprecated("use unsent")]] std::vector<Number> untold() const { return unsent(); }
  [[nodiscard]] std::vector<OperationStatus> statuses() const;

  Outcome& operator[](Number number) { return outcomes_[number - kFirst]; }

 private:
  std::vector<Outcome> outcomes_;
};

}  // namespace meseta
