// Supply is something of which the chosen agents must together have enough, however tasks are
// placed.
//
// It counts some tasks, such as all that can only use certain agents, in some measure: a resource,
// or their number. An agent gives what it runs of them, and what it has room for. So tasks on
// chosen agents are taken to stay.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "planning/search/survival.hpp"

namespace meseta::planning {

struct Supply {
  std::vector<double> gives;  // By agent.
  double needs = 0;
  bool less_a_domain = false;  // It must be enough without the domain that gives the most.
  std::string what = {};

  // Negative if the agents have too little.
  [[nodiscard]] double surplus(const Selection& chosen, const Survival& survival) const;
};

// All agents that can be chosen must be in the cluster. `tolerated` tasks may be left without a
// place.
[[nodiscard]] std::vector<Supply> supplies_of(const Arrangement& cluster, const Reach& reach,
                                              const Survival& survival,
                                              std::uint64_t tolerated = 0);

}  // namespace meseta::planning
