// TaskHistory is the list of a task's last sixteen states, without their times.
//
// Each state takes four bits, which is small enough for every task to have a history.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/event/task_state.hpp"

namespace meseta {

class TaskHistory {
 public:
  static constexpr int kStatesMax = 16;

  void add(TaskState state) { packed_ = packed_ << 4 | (static_cast<std::uint64_t>(state) + 1); }

  // Returns the recorded states, oldest first.
  [[nodiscard]] std::vector<TaskState> list() const {
    std::vector<TaskState> states;
    for (int place = kStatesMax - 1; place >= 0; --place) {
      const std::uint64_t entry = packed_ >> (4 * place) & 15;
      if (entry > 0) states.push_back(static_cast<TaskState>(entry - 1));
    }
    return states;
  }

 private:
  static_assert(kTaskStates < 16);

  // Each state is stored as its value plus 1, with the latest state in the lowest four bits. An
  // entry of 0 is unused.
  std::uint64_t packed_ = 0;
};

}  // namespace meseta
