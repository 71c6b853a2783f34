#include "libmesos/state/state_future.hpp"

#include <utility>

namespace meseta::libmesos {

bool StateFuture::cancel() {
  const std::lock_guard lock(mutex_);
  if (stage_ != Stage::Waiting) return false;
  stage_ = Stage::Cancelled;
  ended_.notify_all();
  return true;
}

bool StateFuture::cancelled() const {
  const std::lock_guard lock(mutex_);
  return stage_ == Stage::Cancelled;
}

bool StateFuture::done() const {
  const std::lock_guard lock(mutex_);
  return stage_ >= Stage::Answered;
}

void StateFuture::wait(std::chrono::nanoseconds patience) const {
  std::unique_lock lock(mutex_);
  ended_.wait_for(lock, patience, [this] { return stage_ >= Stage::Answered; });
}

Result<StateAnswer> StateFuture::answer() const {
  const std::lock_guard lock(mutex_);
  return answer_;
}

bool StateFuture::begin_write() {
  const std::lock_guard lock(mutex_);
  if (stage_ == Stage::Waiting) stage_ = Stage::Writing;
  return stage_ == Stage::Writing;
}

void StateFuture::finish(Result<StateAnswer> result) {
  const std::lock_guard lock(mutex_);
  if (stage_ == Stage::Cancelled) return;
  answer_ = std::move(result);
  stage_ = Stage::Answered;
  ended_.notify_all();
}

}  // namespace meseta::libmesos
