// DriverLife is the life cycle that scheduler drivers and executor drivers share. It holds the
// driver's status and owns the thread that runs the callbacks.
//
//     NotStarted --start--> Running --abort, fail--> Aborted
//                              +--------stop--------> Stopped <--stop--+
//
//   1. Callbacks run in order on one thread, with no lock held. They may call any function.
//   2. No callback begins after stop() or abort(). These two do not wait for a running callback.
//
// All functions are thread-safe. A DriverLife must be owned by a shared_ptr.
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

// The status of a driver. The numbers equal those of the protobuf enum `mesos.Status`.
enum class DriverStatus : std::uint8_t { NotStarted = 1, Running = 2, Aborted = 3, Stopped = 4 };

// The callbacks that scheduler drivers and executor drivers have in common. Any thread may destroy
// the listener, but it is never destroyed between thread_began() and the return of thread_ends().
class DriverListener {
 public:
  DriverListener() = default;
  DriverListener(const DriverListener&) = delete;
  DriverListener& operator=(const DriverListener&) = delete;
  virtual ~DriverListener() = default;

  // thread_began() is the first call on the callback thread, and thread_ends() is the last. The
  // thread ends when the driver is stopped or aborted.
  virtual void thread_began() {}
  virtual void thread_ends() {}
  // Called on the callback thread when that thread has been idle for 20 ms.
  virtual void thread_idle() {}
  // Reports a fatal error. This is the last callback, and the driver has already been aborted.
  virtual void error(const std::string& message) = 0;
};

class DriverLife : public std::enable_shared_from_this<DriverLife> {
 public:
  using Work = std::function<void()>;

  explicit DriverLife(std::shared_ptr<DriverListener> listener);

  // start(), stop(), abort() and join() return the same status as in the Mesos drivers. `connect`
  // and `finish` run only if the call changes the status. They run after the change, with no lock
  // held. `connect` runs on its own thread, and `finish` completes before join() returns.
  DriverStatus start(Work connect);
  DriverStatus stop(const Work& finish);
  DriverStatus abort(const Work& finish);
  DriverStatus join();
  [[nodiscard]] DriverStatus status() const;

  // Queues a callback that holds about `bytes` bytes of memory. Never blocks, but fails the driver
  // if the queued callbacks reach 512 MiB.
  void post(Work callback, std::size_t bytes = 0);
  // Blocks while the queued callbacks hold 256 MiB or more. To avoid a deadlock, call this only
  // from a thread that no callback can wait for.
  void wait_for_room();
  // Fails the driver. After the callbacks that are already queued have run, the callback thread
  // calls abort(finish), logs `message` to stderr, and passes it to the listener's error().
  void fail(std::string message, Work finish = {});
  // Sleeps for `span` and returns true. Returns false as soon as the driver is not running.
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
  bool callback_thread_runs_ = false;  // True while the callback thread runs.
  bool failed_ = false;
  std::size_t finishing_ = 0;  // The number of stop() and abort() calls in progress.
};

// Writes `libmesos: TEXT` as one line on stderr.
void log_line(const std::string& text);

}  // namespace meseta::libmesos
