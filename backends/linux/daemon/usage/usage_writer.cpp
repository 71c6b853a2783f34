#include "backends/linux/daemon/usage/usage_writer.hpp"

#include <utility>

namespace meseta {

UsageWriter::UsageWriter(UsageFolder folder)
    : folder_(std::move(folder)), thread_([this] { run(); }) {}

UsageWriter::~UsageWriter() {
  {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
  }
  changed_.notify_one();
  thread_.join();
}

void UsageWriter::write(UsageBatch batch) {
  const std::lock_guard lock(mutex_);
  batches_.push_back(std::move(batch));
  changed_.notify_one();
}

std::optional<UsageFolder::Outcome> UsageWriter::outcome() {
  const std::lock_guard lock(mutex_);
  return batches_.empty() ? std::optional(outcome_) : std::nullopt;
}

void UsageWriter::run() {
  for (std::unique_lock lock(mutex_);; batches_.pop_front()) {
    changed_.wait(lock, [this] { return stopping_ || !batches_.empty(); });
    if (batches_.empty()) return;
    UsageBatch& batch = batches_.front();
    lock.unlock();
    UsageFolder::Outcome outcome = folder_.write(std::exchange(batch, {}));
    lock.lock();
    outcome_ = std::move(outcome);
  }
}

}  // namespace meseta
