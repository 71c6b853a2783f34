// ReadinessWatch periodically checks what a master will need in order to lead: free capacity in its
// store, and the key for secrets. A standby uses neither, so without this check a fault would stay
// hidden until the standby is elected.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>

#include "backends/linux/daemon/log/event_log.hpp"
#include "backends/linux/io/coordination/etcd_usage.hpp"
#include "backends/linux/io/reactor/reactor.hpp"
#include "backends/linux/services/master/secrets_key.hpp"

namespace meseta {

class MetricWriter;

class ReadinessWatch {
 public:
  // The watch must stay alive for as long as the reactor runs. It calls `key_read` with the id of
  // the key for secrets, once in the constructor and again after each check.
  ReadinessWatch(Reactor& reactor, EventLog& log, StoreAccess store, SecretsKey key,
                 std::function<void(std::uint32_t id)> key_read);

  void write(MetricWriter& out) const;

 private:
  struct Reading {
    std::optional<EtcdUsage> etcd_usage;
    // The size of ZooKeeper's logs and snapshots, if it is known.
    std::optional<std::uint64_t> log_bytes;
    std::uint32_t key = 0;

    [[nodiscard]] bool is_filling() const;
  };

  void check();

  Reactor& reactor_;
  EventLog& log_;
  const StoreAccess store_;
  // The key file is only read through copies of this object, so that each check sees its current
  // contents.
  const SecretsKey key_;
  const std::function<void(std::uint32_t id)> key_read_;
  Reading latest_;
};

}  // namespace meseta
