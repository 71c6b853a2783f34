// RateHistory stores the recent rates of a container's traffic, and computes their percentiles.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <optional>

#include "backends/linux/containers/common/network_usage.hpp"
#include "engine/base/time.hpp"

namespace meseta::port_mapping {

// The most rate samples that are kept for one container.
inline constexpr std::int64_t kRateSamplesMax = 10'000;

class RateHistory {
 public:
  RateHistory(Duration window, Duration interval) : window_(window), interval_(interval) {}

  // Adds the rates since the previous call, and drops the rates that are older than the window.
  // `veth` is the host's end of the container's link, so it sends what the container receives.
  void add(Time now, const netlink::Link& veth);
  [[nodiscard]] NetworkUsage::Rates percentiles() const;

 private:
  struct Sample {
    Time time;
    std::array<std::uint64_t, 8> values;
  };

  Duration window_;
  Duration interval_;
  std::optional<Sample> counters_;  // The link's counters at the previous call of add().
  std::deque<Sample> rates_;        // The samples within the window, oldest first.
};

}  // namespace meseta::port_mapping
