// KnownAgent is an agent that a user has named by its id or its hostname.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "cli/linux/cluster/master_query.hpp"

namespace meseta::cli {

struct KnownAgent {
  std::string id;
  std::string hostname;
  // The agent's entry in the master's /slaves page. It is valid only until the next request on the
  // same MasterQuery.
  Json entry;

  // Returns the agent's id as JSON, for the `agent_id` field of an operator API call.
  [[nodiscard]] std::string id_json() const;
};

// Returns the agents in a /slaves page whose id or hostname is `name`. A machine can have run
// several agents over time, so agents that are not connected are returned only if no connected
// agent matches.
[[nodiscard]] std::vector<KnownAgent> agents_named(Json page, std::string_view name);
// Fetches the /slaves page, filtered to the agents whose id or hostname is `name`. An older master
// ignores the filter and returns all agents.
[[nodiscard]] Result<Json> page_of_agents(MasterQuery& master, const std::string& name);
// Returns the agent whose id or hostname is `name`. Fails if no agent matches or if several agents
// match.
[[nodiscard]] Result<KnownAgent> find_agent(MasterQuery& master, const std::string& name);

[[nodiscard]] bool is_connected(Json agent);
// Returns the state, such as `active` or `draining`, of an agent entry in one of the master's
// pages.
[[nodiscard]] std::string state_of_agent(Json agent);

}  // namespace meseta::cli
