#include "planning/report/wait_sample.hpp"

#include <algorithm>

#include "engine/base/choices.hpp"

namespace meseta::planning {

void WaitSample::add(std::size_t group, Wait wait) {
  constexpr Site kLot{"report.waits"};
  if (group >= groups_.size()) groups_.resize(group + 1);
  ++groups_[group].seen;
  wait.lot = static_cast<std::uint32_t>(Choices(0).choose(kLot, seen_++, 0));
  if (wait.lot > groups_[group].lot_max) return;
  groups_[group].waits.push_back(wait);
  ++kept_;
  while (kept_ > waits_max_) {
    Group& largest = *std::max_element(
        groups_.begin(), groups_.end(),
        [](const Group& a, const Group& b) { return a.waits.size() < b.waits.size(); });
    largest.lot_max /= 2;
    kept_ -=
        std::erase_if(largest.waits, [&](const Wait& one) { return one.lot >= largest.lot_max; });
    largest.waits.shrink_to_fit();
  }
}

}  // namespace meseta::planning
