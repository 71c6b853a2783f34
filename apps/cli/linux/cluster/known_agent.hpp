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
  Json entry;  // In the page /slaves. Valid until the next request.

  // The value of `agent_id` in a call.
  [[nodiscard]] std::string id_json() const;
};

// The agents of the page /slaves with this id or hostname. A computer can have had several agents,
// so those that are not connected count only if there is no other.
[[nodiscard]] std::vector<KnownAgent> agents_named(Json page, std::string_view name);
// The page /slaves with the agents that have this id or hostname. That of an older master has all.
[[nodiscard]] Result<Json> page_of_agents(MasterQuery& master, const std::string& name);
// Refuses a hostname that several agents have.
[[nodiscard]] Result<KnownAgent> find_agent(MasterQuery& master, const std::string& name);

[[nodiscard]] bool is_connected(Json agent);
// `active`, `draining` and so on, of an agent in a page.
[[nodiscard]] std::string state_of_agent(Json agent);

}  // namespace meseta::cli
