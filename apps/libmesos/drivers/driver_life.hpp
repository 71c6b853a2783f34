// DriverLife is what the drivers of schedulers and executors share: their status, and the thread
// of their callbacks.
//
//     NotStarted --start--> Running --abort, fail--> Aborted
//                              +--------stop--------> Stopped <--stop--+
//
//   1. Callbacks run in order, on one thread, without a lock. They may call any function.
//   2. No callback begins after stop() or abort(). Neither waits for one that runs.
//
// All functions are thread-safe. It must be owned by a shared_ptr.
#pragma once

#include <condition_variable>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <thread>

#include "engine/base/time.hpp"

namespace meseta::libmesos {

// The numbers are those of `mesos.Status`.
enum class DriverStatus : std::uint8_t { NotStarted = 1, Running = 2, Aborted = 3, Stopped = 4 };

// Any thread may destroy it, but none between thread_began() and the return of thread_ends().
class DriverListener {
 public:
  DriverListener() = default;
  DriverListener(const DriverListener&) = delete;
  DriverListener& operator=(const DriverListener&) = delete;
  virtual ~DriverListener() = default;

  // The first and the last thing on the thread of callbacks, which ends with stop or abort.
  virtual void thread_began() {}
  virtual void thread_ends() {}
  // On that thread, when no callback has come for 20 ms.
  virtual void thread_rests() {}
  // The last callback. The driver is aborted already.
  virtual void error(const std::string& message) = 0;
};

class DriverLife : public std::enable_shared_from_this<DriverLife> {
 public:
  using Work = std::function<void()>;

  explicit DriverLife(std::shared_ptr<DriverListener> listener);

  // These return what the drivers of Mesos do. The work is done only if the status changes: after
  // that, without a lock, and before join() returns. `connect` gets a thread of its own.
  DriverStatus start(Work connect);
  DriverStatus stop(const Work& finish);
  DriverStatus abort(const Work& finish);
  DriverStatus join();
  [[nodiscard]] DriverStatus status() const;

  // Adds a callback that holds about `bytes`. It does not block, but fails the driver if 512 MiB
  // wait.
  void post(Work callback, std::size_t bytes = 0);
  // Blocks while 256 MiB of callbacks wait. Only for a thread on which no callback can depend.
  void wait_for_room();
  // After the callbacks that wait: abort(finish), a line on stderr, and error(message).
  void fail(std::string message, Work finish = {});
  // False, and at once, if the driver does not run any more.
  bool sleep(Duration span);

 private:
  struct Posted {
    Work callback;
    std::size_t bytes = 0;
  };

  void run_callbacks();
  void end(std::unique_lock<std::mutex>& lock, DriverStatus status, const Work& finish);

  const std::shared_ptr<DriverListener> listener_;
  mutable std::mutex mutex_;
  std::condition_variable posted_;
  std::condition_variable changed_;
  DriverStatus status_ = DriverStatus::NotStarted;
  std::deque<Posted> callbacks_;
  std::size_t bytes_ = 0;
  std::thread::id callback_thread_;
  bool calls_back_ = false;  // That thread runs.
  bool failed_ = false;
  std::size_t finishing_ = 0;  // Calls of stop() and abort() that are at work.
};

// Writes `libmesos: TEXT` as one line on stderr.
void log_line(const std::string& text);

}  // namespace meseta::libmesos
