// This file measures the size of ZooKeeper's logs. ZooKeeper has no quota: it keeps every write in
// its logs unless it is configured to purge them, and it stops when its disk is full.
#pragma once

#include <cstdint>
#include <optional>

#include "backends/linux/io/coordination/store_url.hpp"

namespace meseta {

// Logs above this size cause a warning that ZooKeeper does not purge them. A server that purges
// keeps only three snapshots and their logs. Without purging, three idle masters write this amount
// in a month.
inline constexpr std::uint64_t kZooKeeperLogBytesMax = std::uint64_t{2} << 30U;

// Returns the size of the largest data or log folder on any server, or nothing if no server
// answers. It sends the command `dirs`, which the servers' `4lw.commands.whitelist` must allow.
// This call blocks.
[[nodiscard]] std::optional<std::uint64_t> zookeeper_log_bytes(const StoreUrl& url);

}  // namespace meseta
