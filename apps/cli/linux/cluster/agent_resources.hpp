// This file reads the reservations and persistent volumes of agents from the master's /slaves page.
#pragma once

#include <string>
#include <vector>

#include "cli/linux/cluster/known_agent.hpp"
#include "engine/resources/resources.hpp"

namespace meseta::cli {

// Returns the reserved resources of all roles on an agent. `agent` is an entry of the /slaves page.
[[nodiscard]] Result<Resources> reserved_on(Json agent);
[[nodiscard]] Result<Resources> unused_on(Json agent);

// Returns the value of --role. Fails if the flag is missing, or if resources cannot be reserved for
// that role.
[[nodiscard]] Result<std::string> reserving_role(const Flags& flags);
// Returns the JSON arguments for a RESERVE_RESOURCES or UNRESERVE_RESOURCES call.
[[nodiscard]] std::string reservation_json(const KnownAgent& agent, const Resources& resources);

struct ChosenAgents {
  std::vector<KnownAgent> present;
  // The number of agents that are unreachable or have not reregistered after a master failover. The
  // master does not know the volumes of these agents.
  std::size_t absent = 0;

  [[nodiscard]] std::string absent_text() const;
};
// Returns the agent that --agent names, or all agents if the flag is not given.
[[nodiscard]] Result<ChosenAgents> chosen_agents(MasterQuery& master, const Flags& flags);

struct KnownVolume {
  KnownAgent agent;
  Resource resource;
  bool in_use = false;

  [[nodiscard]] std::string id() const { return resource.disk->persistence_id.str(); }
  // Returns a description for messages, such as `volume db of role shop on node-1`.
  [[nodiscard]] std::string title() const;
};

[[nodiscard]] Result<std::vector<KnownVolume>> volumes_on(const KnownAgent& agent);
// Returns the volumes on `agents` that have the given id and role. An empty `role` matches every
// role.
[[nodiscard]] Result<std::vector<KnownVolume>> volumes_named(const std::vector<KnownAgent>& agents,
                                                             const std::string& id,
                                                             const std::string& role);
// Returns the volume with the given id, restricted by --agent and --role if these flags are given.
// Fails unless exactly one volume matches.
[[nodiscard]] Result<KnownVolume> find_volume(MasterQuery& master, const Flags& flags,
                                              const std::string& id);

}  // namespace meseta::cli
