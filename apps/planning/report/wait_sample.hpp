// WaitSample is a limited number of the times that tasks waited, from which a page takes
// percentiles for any part of the run.
//
// If there are too many, the group with the most keeps a random half. So a small framework keeps
// all its tasks beside a large one. Each time that is kept stands for weight() times of its group.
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
    std::uint32_t lot = 0;  // Random.
  };
  struct Group {
    std::uint64_t seen = 0;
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
