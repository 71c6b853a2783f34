#include "cli/linux/cluster/agent_resources.hpp"

#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"
#include "engine/resources/json_form.hpp"

namespace meseta::cli {

namespace {

Result<Resources> resources_at(Json object, std::string_view key) {
  const auto list = json_at(object, key);
  if (!list) return Resources();
  auto resources = parse_resources_json(simdjson::minify(*list));
  if (!resources) return refuse("invalid resources in /slaves: " + resources.error().message);
  return resources;
}

}  // namespace

Result<Resources> reserved_on(Json agent) {
  Resources all;
  for (const auto& [role, list] : members_in(agent, "reserved_resources_full")) {
    const auto some = resources_at(list, "");
    TRY(some);
    all += *some;
  }
  return all;
}

Result<Resources> unused_on(Json agent) {
  auto all = reserved_on(agent);
  TRY(all);
  const auto unreserved = resources_at(agent, "unreserved_resources_full");
  TRY(unreserved);
  const auto used = resources_at(agent, "used_resources_full");
  TRY(used);
  *all += *unreserved;
  all->subtract_saturating(*used);
  return all;
}

Result<std::string> reserving_role(const Flags& flags) {
  const auto role = flags.get("role");
  if (!role) return refuse("missing role; expected --role ROLE");
  if (*role == kEverybody) return invalid_value("--role", *role, "a role other than the default");
  if (const auto valid = validate_role(*role); !valid) {
    return refuse(quoted_value("--role", *role) + ": " + valid.error().message);
  }
  return *role;
}

std::string reservation_json(const KnownAgent& agent, const Resources& resources) {
  return json_object({{"agent_id", agent.id_json()}, {"resources", to_json(resources)}});
}

std::string ChosenAgents::absent_text() const {
  return std::to_string(absent) +
         (absent == 1 ? " agent is unavailable, and its" : " agents are unavailable, and their") +
         " volumes are not known";
}

Result<ChosenAgents> chosen_agents(MasterQuery& master, const Flags& flags) {
  if (const auto name = flags.get("agent")) {
    const auto agent = find_agent(master, *name);
    TRY(agent);
    const bool present = json_at(agent->entry, "reserved_resources_full").has_value();
    return present ? ChosenAgents{.present = {*agent}} : ChosenAgents{.absent = 1};
  }
  const auto page = master.get("/slaves");
  TRY(page);
  ChosenAgents agents{.absent = list_in(*page, "recovered_slaves").size() +
                                list_in(*page, "unreachable_slaves").size()};
  for (const Json entry : list_in(*page, "slaves")) {
    agents.present.push_back({text_in(entry, "id"), text_in(entry, "hostname"), entry});
  }
  return agents;
}

std::string KnownVolume::title() const {
  return "volume " + id() + " of role " + std::string(resource.role()) + " on " + agent.hostname;
}

Result<std::vector<KnownVolume>> volumes_on(const KnownAgent& agent) {
  const auto reserved = reserved_on(agent.entry);
  TRY(reserved);
  const auto used = resources_at(agent.entry, "used_resources_full");
  TRY(used);
  std::vector<KnownVolume> volumes;
  for (const Resource& volume : reserved->persistent_volumes().list()) {
    volumes.push_back({agent, volume, used->contains(Resources(volume))});
  }
  return volumes;
}

Result<std::vector<KnownVolume>> volumes_named(const std::vector<KnownAgent>& agents,
                                               const std::string& id, const std::string& role) {
  std::vector<KnownVolume> found;
  for (const KnownAgent& agent : agents) {
    const auto volumes = volumes_on(agent);
    TRY(volumes);
    for (const KnownVolume& volume : *volumes) {
      if (volume.id() == id && (role.empty() || volume.resource.role() == role))
        found.push_back(volume);
    }
  }
  return found;
}

Result<KnownVolume> find_volume(MasterQuery& master, const Flags& flags, const std::string& id) {
  const std::string role = flags.get("role").value_or("");
  if (flags.has("role")) TRY(reserving_role(flags));
  const auto agents = chosen_agents(master, flags);
  TRY(agents);
  const auto found = volumes_named(agents->present, id, role);
  TRY(found);
  if (found->size() == 1) return found->front();
  if (found->empty()) {
    return refuse("unknown volume '" + id + "'" + (role.empty() ? "" : " of role " + role) + "; " +
                  (agents->absent > 0 ? agents->absent_text() : "see `meseta volumes`"));
  }
  return refuse(std::to_string(found->size()) + " volumes have the name '" + id +
                "'; choose one with --role and --agent; see `meseta volumes`");
}

}  // namespace meseta::cli
