// UsageWriter is the thread that writes batches into a UsageFolder, in their order.
//
// It is not a queue of the reactor, as it must finish its work when the reactor has stopped.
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
  ~UsageWriter();  // Waits until all is written.
  UsageWriter(const UsageWriter&) = delete;
  UsageWriter& operator=(const UsageWriter&) = delete;

  void write(UsageBatch batch);
  // That of the latest batch. Absent until all are written.
  [[nodiscard]] std::optional<UsageFolder::Outcome> outcome();

 private:
  void run();

  UsageFolder folder_;
  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<UsageBatch> batches_;  // The first one is being written.
  UsageFolder::Outcome outcome_;
  bool ends_ = false;
  std::thread thread_;
};

}  // namespace meseta
