// ZooKeeper has no quota. It keeps each write in its logs until it is told to purge them, and
// stops when its disk is full.
#pragma once

#include <cstdint>
#include <optional>

#include "backends/linux/io/coordination/store_url.hpp"

namespace meseta {

// One that purges keeps three snapshots with their logs. Three idle masters write so much in a
// month.
inline constexpr std::uint64_t kZooKeeperLogBytesMax = std::uint64_t{2} << 30U;

// The size of the largest folder of the servers that answer the command `dirs`, which their
// `4lw.commands.whitelist` must allow. It blocks.
[[nodiscard]] std::optional<std::uint64_t> zookeeper_log_bytes(const StoreUrl& url);

}  // namespace meseta
