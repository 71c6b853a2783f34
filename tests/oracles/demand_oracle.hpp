// DemandOracle is the judge of grants to frameworks with and without a demand. It has no index, and
// remembers nothing about earlier searches: for each grant it tries each shape on each agent.
//
// Each framework has a role of its own, and their names are in the order of their numbers. Only
// frameworks with a demand may have a limit. Shapes name no ports or reservations, and need whole
// cards or a part of one.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/allocator/answers.hpp"
#include "engine/base/time.hpp"
#include "engine/demand/role_demand.hpp"

namespace meseta::oracles {

// An agent with a smaller rank is preferred.
[[nodiscard]] std::pair<int, int> rank_of(const Resources& free, const Resources& needed,
                                          PreferredPlacement placement);

struct DemandOracle {
  struct Agent {
    Resources total;
    Resources free;
    std::string rack;  // A shape's only constraint is that this has a certain value.
    bool active = true;
  };
  struct Filter {
    std::uint32_t agent;
    Resources refused;
    Time end;
  };
  struct Framework {
    RoleDemand demand;
    std::map<Text, std::uint32_t> offered;  // Copies, by shape.
    std::vector<Filter> filters;
    Resources held;  // Only amounts.
    std::optional<Quantity> cpus_max;
    std::uint64_t granted = 0;  // The number of its latest grant.
    bool suppressed = false;
  };

  // What is wrong with the next grant. If nothing is, it is applied.
  [[nodiscard]] std::string judge(const Grant& grant, Time now);
  // A framework with a demand that could still be granted something.
  [[nodiscard]] std::optional<std::uint32_t> unserved(Time now) const;
  void give_back(const Grant& grant);

  std::map<std::uint32_t, Agent> agents;
  std::vector<Framework> frameworks;
  std::uint64_t grants = 0;
};

}  // namespace meseta::oracles
