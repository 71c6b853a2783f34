#include "backends/linux/daemon/election/registry_write_monitor.hpp"

#include <algorithm>
#include <atomic>
#include <utility>

#include "backends/linux/daemon/election/leader_lock.hpp"

namespace meseta {

namespace {

constexpr std::int64_t kBackoffGrowth = 4;
constexpr std::int64_t kBackoffTimeoutsMax = 64;

class WatchedRegistry final : public RecordSink {
 public:
  WatchedRegistry(std::shared_ptr<RecordSink> registry,
                  std::shared_ptr<RegistryWriteMonitor> writes)
      : registry_(std::move(registry)), writes_(std::move(writes)) {}

  Result<void> append(std::span<const std::string> records, Epoch epoch) override {
    return writes_->watch([&]() -> Result<void> {
      if (abandoned_) return refuse("this master is no longer the leader");
      return registry_->append(records, epoch);
    });
  }
  // Refuses all later writes, and returns true to say that the caller need not wait for a write
  // that is in progress. Such a write either sees `abandoned_` and fails, or keeps the leader lock
  // held until it ends (see RegistryWriteMonitor::watch()).
  bool abandon() override {
    abandoned_ = true;
    static_cast<void>(registry_->abandon());
    return true;
  }
  [[nodiscard]] std::uint32_t encoding() const override { return registry_->encoding(); }
  [[nodiscard]] const std::string& path() const override { return registry_->path(); }

 private:
  std::shared_ptr<RecordSink> registry_;
  std::shared_ptr<RegistryWriteMonitor> writes_;
  std::atomic<bool> abandoned_ = false;
};

}  // namespace

std::shared_ptr<RecordSink> RegistryWriteMonitor::on_claimed(std::shared_ptr<RecordSink> registry,
                                                             std::weak_ptr<const void> lock) {
  const std::lock_guard guard(mutex_);
  lock_ = std::move(lock);
  ++claims_;
  begun_.clear();
  backoff_until_ = {};
  return std::make_shared<WatchedRegistry>(std::move(registry), shared_from_this());
}

Result<void> RegistryWriteMonitor::watch(const std::function<Result<void>()>& write) {
  std::unique_lock guard(mutex_);
  const std::shared_ptr<const void> kept = lock_.lock();
  const std::uint64_t claim = claims_;
  const auto begun = begun_.insert(lease_clock());
  guard.unlock();
  Result<void> written = write();
  guard.lock();
  if (claim != claims_) return written;
  begun_.erase(begun);
  if (written) backoff_ = timeout_;
  guard.unlock();
  if (!written) record_failure(written.error().message);
  return written;
}

// Records a failed write. A failure while the master already counts as unable to write does not
// lengthen the next such period, because a master without a competitor retries each second.
void RegistryWriteMonitor::record_failure(const std::string& why) {
  const std::lock_guard guard(mutex_);
  failure_ = why;
  if (lease_clock() < backoff_until_) return;
  backoff_until_ = lease_clock() + backoff_;
  backoff_ = std::min(backoff_ * kBackoffGrowth, timeout_ * kBackoffTimeoutsMax);
}

bool RegistryWriteMonitor::has_failed() const {
  const std::lock_guard guard(mutex_);
  return lease_clock() < backoff_until_;
}

std::string RegistryWriteMonitor::problem() const {
  const std::lock_guard guard(mutex_);
  const Time now = lease_clock();
  if (!begun_.empty() && now - *begun_.begin() > timeout_) return "a write is stuck";
  return now < backoff_until_ ? failure_ : "";
}

}  // namespace meseta
