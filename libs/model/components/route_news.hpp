// Route news tell the simulated scheduler of services which entries all connected agents have.
//
// They are alarms that wake its policy, so a history has them. The `owner` of the alarm is a digest
// of the entry, whose lowest bit says whether it is routed or has ceased to be.
#pragma once

#include <algorithm>
#include <cstdint>

#include "engine/event/fields.hpp"
#include "model/scenario/scenario.hpp"
#include "services/network/network_entry.hpp"

namespace meseta {

// Otherwise each entry counts as routed at once. Without a duration, the agents' rounds would keep
// the run from ending.
[[nodiscard]] inline bool simulates_routes(const Scenario& scenario) {
  if (!scenario.duration || scenario.frameworks.empty() ||
      !scenario.frameworks.back().runs_services())
    return false;
  return std::ranges::any_of(scenario.frameworks.back().changes.front().stack.services,
                             [](const auto& one) { return one.task.private_network; });
}

// Never 0, which is the owner of the policy's own alarms.
[[nodiscard]] inline std::uint64_t route_news(const services::NetworkEntry& entry, bool is_routed) {
  return digest_of(entry).low() << 2U | 2U | (is_routed ? 1U : 0U);
}

}  // namespace meseta
