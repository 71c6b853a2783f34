// A StateFuture delivers the result of one asynchronous ZooKeeperState operation.
//
// A cancelled operation has changed nothing: cancel() fails after begin_write(), and begin_write()
// fails after cancel(). All functions are thread-safe.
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

// The result of an operation. fetch and store give a variable, which is null if the store met a
// conflict. expunge gives whether the variable was removed, and names gives the list of names.
using StateAnswer = std::variant<SharedVariable, bool, std::vector<std::string>>;

class StateFuture {
 public:
  bool cancel();
  [[nodiscard]] bool cancelled() const;
  [[nodiscard]] bool done() const;  // Returns true if the operation has finished or was cancelled.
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
