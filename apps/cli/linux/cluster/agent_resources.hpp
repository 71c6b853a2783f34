// Agent resources are the reservations and volumes that a master shows in its page /slaves.
#pragma once

#include <string>
#include <vector>

#include "cli/linux/cluster/known_agent.hpp"
#include "engine/resources/resources.hpp"

namespace meseta::cli {

// Of an agent in the page.
[[nodiscard]] Result<Resources> reserved_on(Json agent);
[[nodiscard]] Result<Resources> unused_on(Json agent);

// The role of --role, for which something can be reserved.
[[nodiscard]] Result<std::string> reserving_role(const Flags& flags);
// The arguments of RESERVE_RESOURCES and UNRESERVE_RESOURCES.
[[nodiscard]] std::string reservation_json(const KnownAgent& agent, const Resources& resources);

struct ChosenAgents {
  std::vector<KnownAgent> present;
  std::size_t away =
      0;  // Unreachable, or not back after a failover. The master has none of their volumes.

  [[nodiscard]] std::string away_text() const;
};
// The agent of --agent, or else all.
[[nodiscard]] Result<ChosenAgents> chosen_agents(MasterQuery& master, const Flags& flags);

struct KnownVolume {
  KnownAgent agent;
  Resource resource;
  bool in_use = false;

  [[nodiscard]] std::string id() const { return resource.disk->persistence_id.str(); }
  // `volume db of the role shop on node-1`
  [[nodiscard]] std::string title() const;
};

[[nodiscard]] Result<std::vector<KnownVolume>> volumes_on(const KnownAgent& agent);
// Those with this id. An empty role stands for each one.
[[nodiscard]] Result<std::vector<KnownVolume>> volumes_named(const std::vector<KnownAgent>& agents,
                                                             const std::string& id,
                                                             const std::string& role);
// The only volume with this id that --agent and --role leave.
[[nodiscard]] Result<KnownVolume> find_volume(MasterQuery& master, const Flags& flags,
                                              const std::string& id);

}  // namespace meseta::cli
