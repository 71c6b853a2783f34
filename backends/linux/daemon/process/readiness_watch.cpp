#include "backends/linux/daemon/process/readiness_watch.hpp"

#include <memory>
#include <string>
#include <tuple>
#include <utility>

#include "backends/linux/daemon/metrics/metric_writer.hpp"
#include "backends/linux/io/coordination/zookeeper_logs.hpp"

namespace meseta {

namespace {

// The delay before the first check, which keeps the check from running during the election.
constexpr Duration kFirstReadinessCheckDelay = seconds(2);
constexpr Duration kReadinessCheckInterval = minutes(1);

std::uint32_t current_key_id(SecretsKey key) {
  std::ignore = key.read();
  return key.id();
}

}  // namespace

ReadinessWatch::ReadinessWatch(Reactor& reactor, EventLog& log, StoreAccess store, SecretsKey key,
                               std::function<void(std::uint32_t id)> key_read)
    : reactor_(reactor),
      log_(log),
      store_(std::move(store)),
      key_(std::move(key)),
      key_read_(std::move(key_read)) {
  latest_.key = current_key_id(key_);
  key_read_(latest_.key);
  reactor_.after(kFirstReadinessCheckDelay, [this] { check(); });
}

bool ReadinessWatch::Reading::is_filling() const {
  return etcd_usage && etcd_usage->used_fraction() > EtcdUsage::kUsedFractionMax;
}

void ReadinessWatch::check() {
  const auto reading = std::make_shared<Reading>();
  reactor_.run_in_background(
      Reactor::BackgroundQueue::DiskUsage,
      [reading, store = store_, key = key_] {
        reading->key = current_key_id(key);
        if (store.url.kind == StoreUrl::Kind::Etcd) reading->etcd_usage = EtcdUsage::query(store);
        if (store.url.kind == StoreUrl::Kind::ZooKeeper)
          reading->log_bytes = zookeeper_log_bytes(store.url);
      },
      [this, reading] {
        if (reading->is_filling() && !latest_.is_filling()) {
          log_.write(LogLevel::Warning, "store_filling",
                     {{"bytes", std::to_string(reading->etcd_usage->bytes)},
                      {"quota", std::to_string(reading->etcd_usage->quota_bytes)}});
        }
        if (reading->log_bytes > kZooKeeperLogBytesMax &&
            latest_.log_bytes <= kZooKeeperLogBytesMax) {
          log_.write(LogLevel::Warning, "store_not_purged",
                     {{"bytes", std::to_string(reading->log_bytes.value_or(0))}});
        }
        latest_ = *reading;
        key_read_(latest_.key);
        reactor_.after(kReadinessCheckInterval, [this] { check(); });
      });
}

void ReadinessWatch::write(MetricWriter& out) const {
  out.add({"master/secrets_key_id", "master_secrets_key_id",
           "A number that identifies the secrets key, or 0 if this master has no key."},
          {}, std::uint64_t{latest_.key});
  if (latest_.log_bytes) {
    out.add({"master/store_log_bytes", "master_store_log_bytes",
             "Largest total size of the logs and snapshots on any ZooKeeper server."},
            {}, *latest_.log_bytes);
  }
  if (!latest_.etcd_usage) return;
  out.add({"master/store_bytes", "master_store_bytes", "Size of the fullest etcd database."}, {},
          latest_.etcd_usage->bytes);
  out.add({"master/store_quota_bytes", "master_store_quota_bytes",
           "Size at which the fullest etcd database stops accepting writes."},
          {}, latest_.etcd_usage->quota_bytes);
  out.add({"master/store_uncompacted_revisions", "master_store_uncompacted_revisions",
           "Number of etcd revisions if etcd has never been compacted, otherwise 0."},
          {}, latest_.etcd_usage->uncompacted_revisions);
}

}  // namespace meseta
