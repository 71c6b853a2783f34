// route_news.hpp defines the notifications that tell the simulated services scheduler which entries
// of the private network have reached all connected agents.
//
// Each notification is an alarm that wakes the scheduler's policy, so it is recorded in the
// history. The alarm's `owner` field holds a digest of the entry. The lowest bit is 1 if the entry
// is routed, and 0 if the route was removed.
#pragma once

#include <algorithm>
#include <cstdint>

#include "engine/event/fields.hpp"
#include "model/scenario/scenario.hpp"
#include "services/network/network_entry.hpp"

namespace meseta {

// Returns true if the simulation models how routes of the private network reach the agents. If not,
// each entry counts as routed immediately. The scenario needs a duration for this, because the
// agents' periodic rounds would otherwise keep the run from ending.
[[nodiscard]] inline bool simulates_routes(const Scenario& scenario) {
  if (!scenario.duration || scenario.frameworks.empty() ||
      !scenario.frameworks.back().runs_services())
    return false;
  return std::ranges::any_of(scenario.frameworks.back().changes.front().stack.services,
                             [](const auto& one) { return one.task.private_network; });
}

// Returns the `owner` value of the alarm which reports whether `entry` is routed. The value is
// never 0, because the policy's own alarms use 0.
[[nodiscard]] inline std::uint64_t route_update(const services::NetworkEntry& entry,
                                                bool is_routed) {
  return digest_of(entry).low() << 2U | 2U | (is_routed ? 1U : 0U);
}

}  // namespace meseta
