// WaitSample is a random sample of limited size from the waiting times of tasks. The HTML report
// uses it to compute percentiles for any period of the run.
//
// When the sample grows too large, the group with the most entries discards a random half of them.
// So a small framework keeps all its waits even if another framework is large. Each wait in the
// sample represents weight() waits of its group.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/base/time.hpp"

namespace meseta::planning {

class WaitSample {
 public:
  static constexpr std::size_t kWaitsMax = 100'000;

  struct Wait {
    Duration since;
    Duration length;
    std::uint32_t framework = 0;
    // A random number that decides whether this wait stays in the sample. See Group::lot_max.
    std::uint32_t lot = 0;
  };
  struct Group {
    std::uint64_t seen = 0;
    // Waits whose `lot` is above this limit are discarded. Halving the limit halves the group's
    // sample.
    std::uint32_t lot_max = UINT32_MAX;
    std::vector<Wait> waits;

    [[nodiscard]] double weight() const {
      return waits.empty() ? 0 : static_cast<double>(seen) / static_cast<double>(waits.size());
    }
  };

  explicit WaitSample(std::size_t waits_max = kWaitsMax) : waits_max_(waits_max) {}

  void add(std::size_t group, Wait wait);

  [[nodiscard]] const std::vector<Group>& groups() const { return groups_; }
  [[nodiscard]] std::uint64_t seen() const { return seen_; }
  [[nodiscard]] std::size_t kept() const { return kept_; }

 private:
  std::size_t waits_max_;
  std::size_t kept_ = 0;
  std::uint64_t seen_ = 0;
  std::vector<Group> groups_;
};

}  // namespace meseta::planning
