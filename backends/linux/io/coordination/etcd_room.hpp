// EtcdRoom is how full an etcd is, as the page /metrics of its servers says. That needs no login.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "backends/linux/io/coordination/coordinator.hpp"

namespace meseta {

struct EtcdRoom {
  static constexpr double kShareMax = 0.7;  // Above it there are warnings.

  std::uint64_t bytes = 0;
  std::uint64_t quota_bytes = 0;
  std::uint64_t uncompacted_revisions = 0;  // 0 if it was ever compacted.

  // Each member has a database and a quota of its own, and one that is full stops all writes. So
  // this is the fullest of those that answer. It blocks.
  [[nodiscard]] static std::optional<EtcdRoom> of(const StoreAccess& access);
  [[nodiscard]] static std::optional<EtcdRoom> in(std::string_view metrics);

  [[nodiscard]] double share() const {
    return static_cast<double>(bytes) / static_cast<double>(quota_bytes);
  }
};

}  // namespace meseta
