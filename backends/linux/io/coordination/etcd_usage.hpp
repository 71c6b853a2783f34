// EtcdUsage describes how full an etcd database is, according to the /metrics page of its servers.
// Reading that page needs no login.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "backends/linux/io/coordination/coordinator.hpp"

namespace meseta {

struct EtcdUsage {
  // A warning is given when the database uses more than this fraction of its quota.
  static constexpr double kUsedFractionMax = 0.7;

  std::uint64_t bytes = 0;
  std::uint64_t quota_bytes = 0;
  // The number of revisions in a database that has never been compacted. It is 0 once the database
  // has been compacted.
  std::uint64_t uncompacted_revisions = 0;

  // Queries all servers and returns the values of the fullest one, or nothing if none answers. Each
  // etcd member has its own database and quota, and one full member stops all writes. This call
  // blocks.
  [[nodiscard]] static std::optional<EtcdUsage> query(const StoreAccess& access);
  [[nodiscard]] static std::optional<EtcdUsage> parse(std::string_view metrics);

  [[nodiscard]] double used_fraction() const {
    return static_cast<double>(bytes) / static_cast<double>(quota_bytes);
  }
};

}  // namespace meseta
