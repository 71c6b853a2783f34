#include "backends/linux/services/master/agent_reports.hpp"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "api/framework_codec.hpp"
#include "backends/linux/daemon/log/daemon_conditions.hpp"
#include "backends/linux/io/os/secret.hpp"
#include "backends/linux/services/common/ability_json.hpp"
#include "backends/linux/services/common/status_json.hpp"
#include "engine/resources/role.hpp"

namespace meseta {

namespace {

// The maximum number of agents that the page names for one condition.
constexpr std::size_t kNamedAgentsMax = 10;
// The maximum number of different conditions of agents on the page.
constexpr std::size_t kAgentConditionsMax = 1'000;

// A condition and the agents that have it. `condition.since` is the earliest start time among these
// agents.
struct SharedCondition {
  services::ConditionStatus condition;
  std::vector<std::string> hostnames;
  std::size_t agents = 0;
};

void write_daemon_condition(const char* daemon, const SharedCondition& shared, JsonWriter& json) {
  json.open_object(JsonWriter::Shape::Flat);
  json.key("daemon").text(daemon);
  write_texts(shared.hostnames, json.key("names"));
  json.key("count").number(shared.agents);
  write_condition(shared.condition, json);
  json.close();
}

// Parses the abilities that an agent has reported. An agent of an earlier release reports nothing,
// and is marked as lacking the abilities that such releases do not have.
services::Abilities abilities_in_report(const std::string& report) {
  simdjson::dom::parser parser;
  Json object;
  if (parser.parse(report).get(object) == simdjson::SUCCESS) return abilities_from(object);
  const services::Abilities::Lack lack{"its agent runs an earlier release", "upgrade the agent"};
  return {.lacks = {{services::Ability::RegistryLogins, lack},
                    {services::Ability::NetworkParts, lack}}};
}

}  // namespace

AgentReports::AgentReports(const Master& master, const SessionRouter& router)
    : master_(master), router_(router), origin_(new_secret().substr(0, 13)) {}

std::shared_ptr<const services::ClusterAbilities> AgentReports::abilities() {
  const MasterStats& stats = master_.stats();
  const auto is_connected = [&](Slot slot) {
    return master_.agents()[slot].state == AgentState::Registered;
  };
  const decltype(counters_) counters{
      router_.abilities_revision(), stats.agents_registered, stats.agents_reregistered,
      master_.epoch().value,
      static_cast<std::uint64_t>(std::ranges::count_if(master_.agents().ordered(), is_connected))};
  if (std::exchange(counters_, counters) == counters && abilities_) return abilities_;
  auto cluster = std::make_shared<services::ClusterAbilities>();
  // Agents with identical reports form a group. This maps the text of a report to its group.
  std::map<std::string_view, std::size_t> groups;
  ids_.clear();
  for (const Slot slot : master_.agents().ordered()) {
    if (!is_connected(slot)) continue;
    const AgentRecord& agent = master_.agents()[slot];
    const std::string& report = router_.report(agent.node).abilities;
    const auto [group, is_new] = groups.try_emplace(report, groups.size());
    if (is_new) {
      cluster->groups.push_back({abilities_in_report(report), 0, agent.info->hostname.str()});
      ids_.emplace_back();
    }
    ++cluster->groups[group->second].agents;
    const std::string& id = ids_[group->second].emplace_back(to_string(agent.id));
    cluster->group_of[api::FrameworkCodec::agent_id_of(id)] = group->second;
  }
  ++revision_;
  return abilities_ = std::move(cluster);
}

std::vector<services::QuotaLimit> AgentReports::quota_limits() const {
  std::vector<services::QuotaLimit> limits;
  for (const TeamUse& team : master_.team_use()) {
    services::LimitedTeam owner{.name = team.terms.name.str()};
    for (const Text& one : team.terms.principals) owner.principals.push_back(one.str());
    for (const Text& one : team.terms.namespaces) owner.namespaces.push_back(one.str());
    for (const auto& [name, limit] : team.terms.limits) {
      limits.push_back({.resource = std::string(name.view()),
                        .limit = limit,
                        .used = team.used.get(name),
                        .team = owner,
                        .awaited = team.awaited.get(name)});
    }
  }
  const AllocatorBooks* const books = master_.allocator();
  if (books == nullptr || !books->quotas().any()) return limits;
  std::map<Text, Quantities> offered;
  Quantities all_used;
  for (const Slot slot : master_.frameworks().ordered()) {
    const FrameworkRecord& framework = master_.frameworks()[slot];
    if (!framework.info) continue;
    all_used += books->used(framework.id);
    for (const Text& role : framework.roles) {
      if (const Quantities some = books->offered(framework.id, role); !some.empty())
        offered[role] += some;
    }
  }
  books->quotas().for_each([&](const Text& role, const Quota& quota) {
    Quantities in_offers;
    for (const auto& [other, amounts] : offered) {
      if (other == role || is_ancestor(role.view(), other.view())) in_offers += amounts;
    }
    const Quantities used = books->quotas().consumed(role) - in_offers;
    quota.limits.for_each([&](const ResourceName& name, Quantity limit) {
      limits.push_back({role.str(), std::string(name.view()), limit, used.get(name)});
    });
    if (books->quotas().lends(role)) return;
    books->quotas().need(role).for_each([&](const ResourceName& name, Quantity) {
      const Quantity all = books->capacity().get(name);
      const Quantity kept = std::min(books->quotas().owed().get(name), all);
      if (kept > Quantity{})
        limits.push_back(
            {role.str(), std::string(name.view()), all - kept, all_used.get(name), kept});
    });
  });
  return limits;
}

HttpResponse AgentReports::abilities_page(const HttpRequest& request, const Subject& reader) {
  const auto cluster = abilities();
  const std::string revision = origin_ + "." + std::to_string(revision_);
  std::string body;
  JsonWriter json(body);
  json.open_object();
  json.key("revision").text(revision);
  std::vector<services::QuotaLimit> limits = quota_limits();
  std::erase_if(limits, [&](const services::QuotaLimit& one) {
    if (one.team.has_framework(reader.principal.value_or(Text()).view(), "")) return false;
    // The limit of another team has no role. It is shown only to readers who may view all roles.
    Object role;
    if (!one.role.empty()) role.value = Text(one.role);
    return !master_.authorizer().permits(reader, Action::ViewRoles, role);
  });
  write_quota_limits(limits, json.key("quota_limits"));
  if (request.parameter("revision") != revision) {
    json.key("groups").open_array();
    for (std::size_t i = 0; i < ids_.size(); ++i) {
      json.open_object();
      json.key("hostname").text(cluster->groups[i].hostname);
      write_texts(ids_[i], json.key("agents"));
      write_abilities(cluster->groups[i].abilities, json);
      json.close();
    }
    json.close();
  }
  json.close();
  return json_response(std::move(body));
}

HttpResponse AgentReports::conditions_page(const std::string& address) const {
  const std::vector<services::ConditionStatus> own = daemon_conditions();
  std::map<std::pair<std::string, std::string>, SharedCondition> shared;
  simdjson::dom::parser parser;
  for (const Slot slot : master_.leading() ? master_.agents().ordered() : std::span<const Slot>()) {
    const AgentRecord& agent = master_.agents()[slot];
    const std::string& report = router_.report(agent.node).conditions;
    Json list;
    // Skip agents in this process, because their conditions are already listed as the master's.
    if (agent.state != AgentState::Registered || report.empty() || !router_.is_remote(agent.node) ||
        parser.parse(report).get(list) != simdjson::SUCCESS)
      continue;
    for (const services::ConditionStatus& one : conditions_from(list)) {
      if (shared.size() == kAgentConditionsMax && !shared.contains({one.kind, one.what})) continue;
      SharedCondition& entry =
          shared.try_emplace({one.kind, one.what}, SharedCondition{one, {}, 0}).first->second;
      entry.condition.since = std::min(entry.condition.since, one.since);
      if (++entry.agents <= kNamedAgentsMax) entry.hostnames.push_back(agent.info->hostname.str());
    }
  }
  std::string body;
  JsonWriter json(body);
  json.open_object();
  json.key("conditions").open_array();
  for (const services::ConditionStatus& one : own)
    write_daemon_condition("master", {one, {address}, 1}, json);
  for (const auto& [key, one] : shared) write_daemon_condition("agent", one, json);
  json.close();
  json.close();
  return json_response(std::move(body));
}

}  // namespace meseta
