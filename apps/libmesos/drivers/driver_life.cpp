#include "libmesos/drivers/driver_life.hpp"

#include <chrono>
#include <cstdio>
#include <utility>

#include "text/screen.hpp"

namespace meseta::libmesos {

namespace {

// The memory that is counted for each queued callback in addition to its content.
constexpr std::size_t kCallbackBytes = 128;
constexpr std::size_t kCallbackQueueBytesMax = 256U << 20U;
constexpr std::size_t kLogLineBytesMax = 2'000;
constexpr std::chrono::seconds kLateJoinWait(5);
constexpr std::chrono::milliseconds kIdleDelay(20);

}  // namespace

DriverLife::DriverLife(std::shared_ptr<DriverListener> listener) : listener_(std::move(listener)) {}

DriverStatus DriverLife::start(Work connect) {
  const std::lock_guard lock(mutex_);
  if (status_ != DriverStatus::NotStarted) return status_;
  status_ = DriverStatus::Running;
  callback_thread_runs_ = true;
  std::thread callbacks(&DriverLife::run_callbacks, shared_from_this());
  callback_thread_ = callbacks.get_id();
  callbacks.detach();
  if (connect) std::thread(std::move(connect)).detach();
  return status_;
}

void DriverLife::end(std::unique_lock<std::mutex>& lock, DriverStatus status, const Work& finish) {
  status_ = status;
  ++finishing_;
  posted_.notify_all();
  changed_.notify_all();
  lock.unlock();
  if (finish) finish();
  lock.lock();
  --finishing_;
  changed_.notify_all();
}

DriverStatus DriverLife::stop(const Work& finish) {
  std::unique_lock lock(mutex_);
  const DriverStatus before = status_;
  if (before == DriverStatus::NotStarted) return before;
  if (before != DriverStatus::Stopped) end(lock, DriverStatus::Stopped, finish);
  // Another thread may still be stopping the driver. Wait for that thread, because the caller may
  // exit the process as soon as we return.
  changed_.wait(lock, [this] { return finishing_ == 0; });
  return before == DriverStatus::Aborted ? before : DriverStatus::Stopped;
}

DriverStatus DriverLife::abort(const Work& finish) {
  std::unique_lock lock(mutex_);
  if (status_ != DriverStatus::Running) return status_;
  end(lock, DriverStatus::Aborted, finish);
  return DriverStatus::Aborted;
}

DriverStatus DriverLife::join() {
  std::unique_lock lock(mutex_);
  const auto is_quiet = [this] {
    return !callback_thread_runs_ || callback_thread_ == std::this_thread::get_id();
  };
  if (status_ == DriverStatus::Running) {
    changed_.wait(lock, is_quiet);
  } else {
    // Wait only for a limited time, because the last callback may be waiting for this thread. For
    // example, System.exit() waits for its shutdown hooks.
    changed_.wait_for(lock, kLateJoinWait, is_quiet);
  }
  changed_.wait(lock, [this] { return status_ != DriverStatus::Running && finishing_ == 0; });
  return status_;
}

DriverStatus DriverLife::status() const {
  const std::lock_guard lock(mutex_);
  return status_;
}

void DriverLife::post(Work callback, std::size_t bytes) {
  std::unique_lock lock(mutex_);
  if (status_ != DriverStatus::Running || failed_) return;
  callbacks_.push_back({std::move(callback), bytes + kCallbackBytes});
  bytes_ += callbacks_.back().bytes;
  const bool overflows = bytes_ >= 2 * kCallbackQueueBytesMax;
  lock.unlock();
  posted_.notify_one();
  if (overflows) fail("512 MiB of events are waiting for their callbacks, which are too slow");
}

void DriverLife::wait_for_room() {
  std::unique_lock lock(mutex_);
  changed_.wait(
      lock, [this] { return status_ != DriverStatus::Running || bytes_ < kCallbackQueueBytesMax; });
}

void DriverLife::fail(std::string message, Work finish) {
  const std::lock_guard lock(mutex_);
  if (status_ != DriverStatus::Running || std::exchange(failed_, true)) return;
  callbacks_.push_back({[this, message = std::move(message), finish = std::move(finish)] {
    abort(finish);
    log_line("the driver is aborted: " + message);
    listener_->error(message);
  }});
  posted_.notify_one();
}

bool DriverLife::sleep(Duration span) {
  std::unique_lock lock(mutex_);
  return !changed_.wait_for(lock, std::chrono::nanoseconds(span.ns),
                            [this] { return status_ != DriverStatus::Running; });
}

void DriverLife::run_callbacks() {
  listener_->thread_began();
  std::unique_lock lock(mutex_);
  const auto has_work = [this] { return status_ != DriverStatus::Running || !callbacks_.empty(); };
  for (;; lock.lock()) {
    if (!posted_.wait_for(lock, kIdleDelay, has_work)) {
      lock.unlock();
      listener_->thread_idle();
      lock.lock();
      posted_.wait(lock, has_work);
    }
    if (status_ != DriverStatus::Running) break;
    const Posted next = std::move(callbacks_.front());
    callbacks_.pop_front();
    if (bytes_ >= kCallbackQueueBytesMax) changed_.notify_all();
    bytes_ -= next.bytes;
    lock.unlock();
    next.callback();
  }
  // The remaining callbacks may own the driver, so they are destroyed after the lock is released.
  std::deque<Posted> dropped = std::exchange(callbacks_, {});
  callback_thread_runs_ = false;
  changed_.notify_all();
  lock.unlock();
  dropped.clear();
  listener_->thread_ends();
}

void log_line(const std::string& text) {
  const std::string line = text.substr(0, text.find('\n')).substr(0, kLogLineBytesMax);
  std::fputs(("libmesos: " + without_controls(line) + "\n").c_str(), stderr);
}

}  // namespace meseta::libmesos
