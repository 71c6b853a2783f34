// WriteWatch is what a master knows of whether it can write to the registry.
//
// It cannot while a write takes longer than the timeout, and for some time after one has failed.
// Only a leader can try again. That time grows with each failure in a row, so that the leadership
// does not go to and fro. It is thread-safe.
#pragma once

#include <functional>
#include <memory>
#include <mutex>
#include <set>
#include <string>

#include "backends/linux/io/store/record_sink.hpp"
#include "engine/base/time.hpp"

namespace meseta {

class WriteWatch : public std::enable_shared_from_this<WriteWatch> {
 public:
  explicit WriteWatch(Duration timeout) : timeout_(timeout), doubt_(timeout) {}

  // The registry is claimed. Returns it with watched writes. Each of them keeps the `lock`, so that
  // the master need not wait for one that hangs: its successor takes a copy of the registry.
  [[nodiscard]] std::shared_ptr<RecordSink> claimed(std::shared_ptr<RecordSink> registry,
                                                    std::weak_ptr<const void> lock);
  [[nodiscard]] Result<void> watch(const std::function<Result<void>()>& write);
  void failed(const std::string& why);

  [[nodiscard]] bool has_failed() const;      // Lately, and after the latest claim.
  [[nodiscard]] std::string trouble() const;  // Empty: it can write.

 private:
  const Duration timeout_;
  mutable std::mutex mutex_;
  std::weak_ptr<const void> lock_;
  std::uint64_t claims_ = 0;
  std::multiset<Time> begun_;  // Of the writes since the latest claim that have not ended.
  std::string failure_;
  Time doubted_until_;
  Duration doubt_;  // After the next failure.
};

}  // namespace meseta
