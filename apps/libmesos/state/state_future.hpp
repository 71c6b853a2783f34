// A StateFuture is the answer to one operation of ZooKeeperState, once it has come.
//
// A cancelled operation has changed nothing: cancel() fails after begin_write(), and the other way
// round. All functions are thread-safe.
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <mutex>
#include <string>
#include <variant>
#include <vector>

#include "libmesos/state/state_variable.hpp"

namespace meseta::libmesos {

// A variable (null: a conflict), whether one was removed, or names.
using StateAnswer = std::variant<SharedVariable, bool, std::vector<std::string>>;

class StateFuture {
 public:
  bool cancel();
  [[nodiscard]] bool cancelled() const;
  [[nodiscard]] bool done() const;  // Also if it is cancelled.
  void wait(std::chrono::nanoseconds patience) const;
  [[nodiscard]] Result<StateAnswer> answer() const;

  [[nodiscard]] bool begin_write();
  void finish(Result<StateAnswer> result);

 private:
  enum class Stage : std::uint8_t { Waiting, Writing, Answered, Cancelled };

  mutable std::mutex mutex_;
  mutable std::condition_variable ended_;
  Stage stage_ = Stage::Waiting;
  Result<StateAnswer> answer_;
};

}  // namespace meseta::libmesos
