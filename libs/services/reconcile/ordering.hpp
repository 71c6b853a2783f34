// These functions make sure that the services which an instance needs start before that instance,
// and stop after it.
//
//  1. On each agent, an instance starts after the instances of the services with `instances: all`
//     that it depends on or uses.
//  2. In a drain, an instance of a service with `instances: all` stops after all other instances on
//     its agent. An instance that is tied to the agent stops after the instances on that agent that
//     need it, because their replacements could not start without it.
//  3. When several services are taken down together, each stops after the services that depend on
//     it or use it.
//
// api/service_group.cpp defines the order of the tasks within one instance.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "services/offer_pool.hpp"

namespace meseta::services {

// Returns what an agent must have before an instance of `service` can start on it: the services
// with `instances: all` that it needs, and the volumes that it shares. A needed service that has
// failed is left out, because it would keep its users off all agents.
[[nodiscard]] std::vector<OfferPool::Prerequisite> prerequisites_of(const State& state,
                                                                    const Service& service);

// Returns the agents on which the service's instance must keep running during a drain, because
// other instances there must stop first.
[[nodiscard]] std::set<AgentId> agents_with_users(const State& state, const Service& service);

// Returns a map from each removed service that may not stop yet to one removed service that needs
// it and must stop first.
[[nodiscard]] std::map<std::string, std::string> needed_by_stopping(const State& state);

}  // namespace meseta::services
