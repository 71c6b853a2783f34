// UsageWriter runs a thread that writes batches to a UsageFolder, in the order in which they were
// submitted.
//
// It does not use one of the reactor's background queues, because it must finish its work after the
// reactor has stopped.
#pragma once

#include <condition_variable>
#include <deque>
#include <mutex>
#include <optional>
#include <thread>

#include "backends/linux/daemon/usage/usage_folder.hpp"

namespace meseta {

class UsageWriter {
 public:
  explicit UsageWriter(UsageFolder folder);
  ~UsageWriter();  // Waits until all submitted batches have been written.
  UsageWriter(const UsageWriter&) = delete;
  UsageWriter& operator=(const UsageWriter&) = delete;

  void write(UsageBatch batch);
  // Returns the outcome of the latest batch, or nullopt while any batch is still waiting or being
  // written.
  [[nodiscard]] std::optional<UsageFolder::Outcome> outcome();

 private:
  void run();

  UsageFolder folder_;
  std::mutex mutex_;
  std::condition_variable changed_;
  // The batches that are not written yet. The first one is being written.
  std::deque<UsageBatch> batches_;
  UsageFolder::Outcome outcome_;
  bool stopping_ = false;
  std::thread thread_;
};

}  // namespace meseta
