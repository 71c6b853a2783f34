// Ordering is the rule that what an instance needs starts before it, and stops after it.
//
//  1. An instance starts on an agent after those of `instances: all` that it depends on or uses.
//  2. In a drain, one of `instances: all` stops after all others on its agent. One that is bound to
//     the agent stops after those there that need it, as their successors could not start without
//     it.
//  3. A service that is taken down stops after those that depend on it or use it, and go with it.
//
// api/service_group.cpp has the order within an instance.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "services/offer_pool.hpp"

namespace meseta::services {

// A service that has failed is none, or it would keep its users from all agents.
[[nodiscard]] std::vector<OfferPool::Prerequisite> prerequisites_of(const State& state,
                                                                    const Service& service);

// For rule 2: the agents on which an instance of the service waits for another.
[[nodiscard]] std::set<AgentId> agents_with_users(const State& state, const Service& service);

// For rule 3: for each service that must wait, one that it waits for.
[[nodiscard]] std::map<std::string, std::string> needed_by_stopping(const State& state);

}  // namespace meseta::services
