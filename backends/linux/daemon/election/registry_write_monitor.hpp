// RegistryWriteMonitor tracks whether a master is able to write to the registry. It is thread-safe.
//
// The master counts as unable to write while a write takes longer than the timeout, and for a
// period after a write has failed, because only a leader can try another write. That period grows
// with each consecutive failure, so that the leadership does not keep moving between masters.
#pragma once

#include <functional>
#include <memory>
#include <mutex>
#include <set>
#include <string>

#include "backends/linux/io/store/record_sink.hpp"
#include "engine/base/time.hpp"

namespace meseta {

class RegistryWriteMonitor : public std::enable_shared_from_this<RegistryWriteMonitor> {
 public:
  explicit RegistryWriteMonitor(Duration timeout) : timeout_(timeout), backoff_(timeout) {}

  // Called after the master has claimed the registry. Returns a wrapper of `registry` whose writes
  // are watched. Each write keeps `lock` held until it ends, so the master can step down without
  // waiting for a write that hangs. The next leader then works on a copy of the registry.
  [[nodiscard]] std::shared_ptr<RecordSink> on_claimed(std::shared_ptr<RecordSink> registry,
                                                       std::weak_ptr<const void> lock);
  [[nodiscard]] Result<void> watch(const std::function<Result<void>()>& write);
  void record_failure(const std::string& why);

  // Returns true if a write has failed recently, and after the latest claim of the registry.
  [[nodiscard]] bool has_failed() const;
  // Returns the reason why the master cannot write, or an empty string if it can.
  [[nodiscard]] std::string problem() const;

 private:
  const Duration timeout_;
  mutable std::mutex mutex_;
  std::weak_ptr<const void> lock_;
  std::uint64_t claims_ = 0;
  // The start times of the unfinished writes that began after the latest claim of the registry.
  std::multiset<Time> begun_;
  std::string failure_;
  Time backoff_until_;
  Duration backoff_;  // How long the master will count as unable to write after the next failure.
};

}  // namespace meseta
