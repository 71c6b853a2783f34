// ReadinessWatch is what a master measures of the things that it will need in order to lead: room
// in its store, and the key for secrets. A standby uses neither, so nothing else would show a
// fault.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>

#include "backends/linux/daemon/log/event_log.hpp"
#include "backends/linux/io/coordination/etcd_room.hpp"
#include "backends/linux/io/reactor/reactor.hpp"
#include "backends/linux/services/master/secrets_key.hpp"

namespace meseta {

class MetricWriter;

class ReadinessWatch {
 public:
  // It must outlive the run of the reactor. It calls `key_read` at once, and after each look.
  ReadinessWatch(Reactor& reactor, EventLog& log, StoreAccess store, SecretsKey key,
                 std::function<void(std::uint32_t id)> key_read);

  void write(MetricWriter& out) const;

 private:
  struct Reading {
    std::optional<EtcdRoom> room;
    std::optional<std::uint64_t> log_bytes;  // Of ZooKeeper.
    std::uint32_t key = 0;

    [[nodiscard]] bool is_filling() const;
  };

  void look();

  Reactor& reactor_;
  EventLog& log_;
  const StoreAccess store_;
  const SecretsKey key_;  // Never read: a copy reads the file as it is now.
  const std::function<void(std::uint32_t id)> key_read_;
  Reading latest_;
};

}  // namespace meseta
