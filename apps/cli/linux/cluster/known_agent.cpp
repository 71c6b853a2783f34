#include "cli/linux/cluster/known_agent.hpp"

#include "backends/linux/io/os/percent.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"

namespace meseta::cli {

// Also checks `active`, because a master of the previous release does not report `connected`.
bool is_connected(Json agent) { return is_set(agent, "connected") || is_set(agent, "active"); }

std::string KnownAgent::id_json() const { return json_object({{"value", json_quoted(id)}}); }

std::vector<KnownAgent> agents_named(Json page, std::string_view name) {
  std::vector<KnownAgent> connected;
  std::vector<KnownAgent> others;
  for (const char* const list : {"slaves", "recovered_slaves", "unreachable_slaves"}) {
    for (const Json entry : list_in(page, list)) {
      const KnownAgent agent{text_in(entry, "id"), text_in(entry, "hostname"), entry};
      if (agent.id == name) return {agent};
      if (!equals_ignoring_case(agent.hostname, name)) continue;
      (is_connected(entry) ? connected : others).push_back(agent);
    }
  }
  return connected.empty() ? others : connected;
}

Result<Json> page_of_agents(MasterQuery& master, const std::string& name) {
  return master.get("/slaves", "agent=" + percent_encoded(name));
}

Result<KnownAgent> find_agent(MasterQuery& master, const std::string& name) {
  const auto page = page_of_agents(master, name);
  TRY(page);
  const std::vector<KnownAgent> agents = agents_named(*page, name);
  if (agents.size() == 1) return agents.front();
  if (agents.empty()) return refuse("unknown agent '" + name + "'; see `meseta agents`");
  return refuse(std::to_string(agents.size()) + " agents have the hostname '" + name +
                "'; use an id from `meseta agents`");
}

std::string state_of_agent(Json agent) {
  const std::string draining = text_in(agent, "/drain_info/state");
  if (!draining.empty()) return draining == "DRAINED" ? "drained" : "draining";
  if (!is_connected(agent)) return "disconnected";
  return is_set(agent, "deactivated") ? "deactivated" : "active";
}

}  // namespace meseta::cli
