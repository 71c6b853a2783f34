// SpreadCounts counts the members (tasks or agents) in each place, such as each zone. It also
// decides whether a spread rule allows one more task in a place.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "engine/base/check.hpp"
#include "engine/base/lookup.hpp"
#include "placement/rules.hpp"

namespace meseta::placement {

class SpreadCounts {
 public:
  // Adds a member to the place if `change` is 1, or removes one if `change` is -1.
  void count(std::uint32_t place, int change) {
    std::uint32_t& members = members_[place];
    CHECK(change > 0 || members > 0);
    if (members > 0) --places_with_[members];
    change > 0 ? ++members : --members;
    if (members == 0) {
      members_.erase(place);
      return;
    }
    if (members >= places_with_.size()) places_with_.resize(std::size_t{members} + 1);
    ++places_with_[members];
    fewest_ = std::min(fewest_, members);
  }

  [[nodiscard]] std::uint32_t members_in(std::uint32_t place) const {
    const std::uint32_t* const members = members_.find(place);
    return members == nullptr ? 0 : *members;
  }
  // Returns the number of places that have at least one member.
  [[nodiscard]] std::size_t places() const { return members_.size(); }

  struct NewTask {
    std::uint32_t place = 0;
    std::size_t places = 0;  // The number of all places, including the empty ones.
    bool counts = true;      // True if the new task is itself one of the counted tasks.
  };
  [[nodiscard]] bool allows(const SpreadRule& rule, NewTask task) const {
    const std::uint64_t then = members_in(task.place) + (task.counts ? 1U : 0U);
    if (rule.tasks_max > 0 && then > rule.tasks_max) return false;
    if (rule.skew_max == 0 || then <= rule.skew_max) return true;
    if (places() < task.places || task.places < rule.places_min) return false;
    while (places_with_[fewest_] == 0) ++fewest_;
    return then - fewest_ <= rule.skew_max;
  }

 private:
  Lookup<std::uint64_t, std::uint32_t> members_;
  // Element n is the number of places that have exactly n members. Element 0 is unused.
  std::vector<std::uint32_t> places_with_;
  // A lower bound for the number of members in any place that is not empty.
  mutable std::uint32_t fewest_ = 1;
};

}  // namespace meseta::placement
