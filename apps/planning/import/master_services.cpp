#include "planning/import/master_services.hpp"

#include <algorithm>
#include <limits>

#include "engine/resources/ranges.hpp"
#include "placement/rule_text.hpp"
#include "planning/import/service_labels.hpp"
#include "services/instance.hpp"
#include "text/re2_matchers.hpp"

namespace meseta::planning {

namespace {

using ConditionTest = placement::Condition::Kind;

// The maximum number of fixed ports that are checked against the agents. It is limited because each
// checked port can add an attribute to every agent.
constexpr std::size_t kCheckedPortsMax = 64;

std::uint32_t count_in_page(Json object, std::string_view key) {
  return static_cast<std::uint32_t>(std::clamp<std::int64_t>(
      integer_in(object, key).value_or(0), 0, std::numeric_limits<std::int32_t>::max()));
}

// Appends the abilities that are listed under `key` to `to`. Returns false if the list has an
// ability that this release does not know.
bool read_needed_abilities(Json entry, std::string_view key, std::vector<services::Ability>& to) {
  const auto known = services::ability_traits();
  for (const std::string& word : texts_in(entry, key)) {
    const auto found = std::ranges::find(known, word, &services::AbilityTraits::name);
    if (found == known.end()) return false;
    to.push_back(found->ability);
  }
  return true;
}

// Reads a service's placement terms. Returns nullopt if this release does not understand all of the
// entry.
std::optional<services::PlacementSettings> read_placement_terms(Json entry) {
  services::PlacementSettings terms{.spread = text_in(entry, "spread"),
                                    .spread_max = count_in_page(entry, "spread_max"),
                                    .everywhere = is_set(entry, "everywhere"),
                                    .stops_first = is_set(entry, "stops_first"),
                                    .is_bound = is_set(entry, "bound"),
                                    .mixed_versions = is_set(entry, "mixed_versions"),
                                    .user = text_in(entry, "user"),
                                    .unchecked = texts_in(entry, "unchecked")};
  Re2Matchers matchers;
  for (const std::string& text : texts_in(entry, "constraints")) {
    auto condition = placement::parse_condition(text, matchers);
    if (!condition) return std::nullopt;
    terms.constraints.push_back(*std::move(condition));
  }
  for (const Json port : list_in(entry, "fixed_ports"))
    terms.fixed_ports.push_back(count_in_page(port, ""));
  if (!read_needed_abilities(entry, "needs", terms.needs) ||
      !read_needed_abilities(entry, "needs_without_docker", terms.needs_without_docker))
    return std::nullopt;
  return terms;
}

std::string lacking_ability_attribute(services::Ability ability) {
  return "lacks-" + std::string(services::traits_of(ability).name);
}

std::string lacking_port_attribute(std::uint32_t port) {
  return "lacks-port-" + std::to_string(port);
}

std::string ability_group_name(std::size_t index) { return "group-" + std::to_string(index + 1); }

std::string name_with_namespace(const MasterServices::Service& service) {
  return service.space + "/" + service.name;
}

placement::Selector instances_of_service(const MasterServices::Service& service) {
  return {{kServiceLabel, ConditionTest::Equals, false, service.name},
          {kNamespaceLabel, ConditionTest::Equals, false, service.space}};
}

bool is_planned_to_start_first(const services::PlacementSettings& terms) {
  return plans_start_first(terms.stops_first, terms.spread, terms.spread_max);
}

void note_service_losses(const MasterServices::Service& service, bool knows_abilities,
                         ClusterSnapshot& into) {
  const services::PlacementSettings& terms = service.terms;
  const auto lose = [&](const std::string& text, Errs errs) {
    into.add_loss(text, name_with_namespace(service), {errs, service.instances});
  };
  if (terms.mixed_versions)
    lose("services that are being updated use the rules of their new version", Errs::Either);
  if (service.at_least > 0 && service.healthy < service.instances)
    lose("at_least also prevents unhealthy instances from moving", Errs::Pessimistic);
  if (service.at_least > 0 && service.healthy <= service.at_least && !terms.stops_first &&
      !is_planned_to_start_first(terms)) {
    lose(
        "at_least prevents instances with a spread limit from moving, even if another place has "
        "free capacity",
        Errs::Pessimistic);
  }
  // The service's instances never move to another agent, so the losses below do not apply.
  if (terms.is_bound && !terms.everywhere) return;
  if (!knows_abilities && !(terms.needs.empty() && terms.needs_without_docker.empty()))
    lose("left out the abilities that services require of agents", Errs::Optimistic);
  for (const std::string& key : terms.unchecked)
    lose("left out what `" + key + "` in services requires of agents", Errs::Optimistic);
}

}  // namespace

bool is_of_service(const placement::Rules& set) {
  return std::ranges::count(set.labels, kServiceLabel, &placement::Label::name) > 0;
}

void MasterServices::read(Json page, std::optional<std::vector<AbilityGroup>> groups,
                          ClusterSnapshot& into) {
  groups_ = std::move(groups);
  for (const Json space : list_in(page, "namespaces")) {
    const auto listed = members_in(space, "placement");
    const std::map<std::string, Json> placements(listed.begin(), listed.end());
    for (const Json status : list_in(space, "services")) {
      Service service{.space = text_in(space, "namespace"),
                      .name = text_in(status, "name"),
                      .at_least = count_in_page(status, "at_least"),
                      .healthy = count_in_page(status, "healthy")};
      if (const std::uint32_t waiting = count_in_page(status, "waiting"); waiting > 0) {
        into.add_loss("left out instances of services that wait for a place",
                      name_with_namespace(service), {Errs::Optimistic, waiting});
      }
      const auto entry = placements.find(service.name);
      auto terms = entry == placements.end() ? std::nullopt : read_placement_terms(entry->second);
      if (!terms) continue;
      service.terms = *std::move(terms);
      if (!service.terms.everywhere)
        service.at_least = std::min(service.at_least, count_in_page(status, "wanted"));
      for (const std::uint32_t port : service.terms.fixed_ports) {
        if (fixed_ports_.size() < kCheckedPortsMax) fixed_ports_.insert(port);
      }
      std::pair key(text_in(space, "framework_id"), service.name);
      services_.emplace(std::move(key), std::move(service));
    }
  }
}

MasterServices::Service* MasterServices::find(const std::string& framework_id,
                                              const std::string& task_id) {
  if (services_.empty()) return nullptr;
  const auto found = services_.find({framework_id, services::service_of(Text(task_id))});
  return found == services_.end() ? nullptr : &found->second;
}

// Adds constraints that keep the service off the agents that cannot run it. Whether an agent can
// run a service also depends on the agent's user and on whether it has Docker. So the value of a
// `lacks-` attribute names the agent's group, and the constraint lists the groups to avoid.
void MasterServices::avoid_unable_agents(const Service& service, placement::Rules& set) {
  std::map<services::Ability, std::vector<std::string>> unable;
  for (std::size_t group = 0; groups_ && group < groups_->size(); ++group) {
    const auto missing = services::missing_ability(service.terms, (*groups_)[group].abilities);
    if (!missing) continue;
    unable[*missing].push_back(ability_group_name(group));
    lacks_[group].insert(*missing);
  }
  for (const auto& [ability, groups] : unable) {
    set.constraints.push_back({lacking_ability_attribute(ability),
                               groups.size() > 1 ? ConditionTest::In : ConditionTest::Equals, true,
                               join_texts(groups, ",")});
  }
}

void MasterServices::add_instance(Service& service, SnapshotTask& task, ClusterSnapshot& into) {
  const services::PlacementSettings& terms = service.terms;
  if (service.instances++ == 0) {
    placement::Rules set{
        .name = service.space + "." + service.name,
        .labels = {{kServiceLabel, service.name}, {kNamespaceLabel, service.space}},
        .constraints = terms.constraints,
        .every_agent = terms.everywhere};
    if (service.at_least > 0)
      set.labels.push_back(
          {kOrderLabel, is_planned_to_start_first(terms) ? kStartFirst : kStopFirst});
    // A spread without a maximum has only one effect here: it excludes the agents that lack the
    // spread's property.
    if (terms.spread_max > 0) {
      set.spread = {{instances_of_service(service), terms.spread, 0, terms.spread_max}};
    } else if (!terms.spread.empty() && terms.spread != "hostname") {
      set.constraints.push_back({.property = terms.spread});
    }
    for (const std::uint32_t port : terms.fixed_ports) {
      set.host_ports.push_back({.number = port});
      if (fixed_ports_.contains(port)) {
        set.constraints.push_back({.property = lacking_port_attribute(port), .negated = true});
      } else {
        into.add_loss("left out which agents offer the fixed ports of services, after the first 64",
                      name_with_namespace(service), {Errs::Optimistic});
      }
    }
    avoid_unable_agents(service, set);
    service.rules = into.add_rules(std::move(set));
  }
  task.rules = service.rules;
  // A service with `instances: all` is not bound to its volumes: an instance ends with its agent,
  // and a new agent gets new data.
  task.has_volume = terms.is_bound && !terms.everywhere;
}

void MasterServices::add_ports(const std::string& ports, const Service* service,
                               const SnapshotTask& task, ClusterSnapshot& into) {
  if (service == nullptr && fixed_ports_.empty()) return;
  Ranges held = parse_ranges(ports).value_or(Ranges());
  if (service != nullptr) {
    for (const std::uint32_t port : service->terms.fixed_ports)
      held.subtract(Ranges({{port, port}}));
    if (!held.empty() && !service->terms.is_bound)
      into.add_loss("left out the ports of tasks", task.name, {Errs::Optimistic, 1});
  }
  for (const std::uint32_t port : fixed_ports_) {
    if (held.contains(port)) taken_ports_[task.agent].insert(port);
  }
}

void MasterServices::finish(ClusterSnapshot& into) const {
  std::set<std::uint32_t> used_ports;
  for (const auto& [key, service] : services_) {
    if (service.instances == 0) continue;
    note_service_losses(service, groups_.has_value(), into);
    for (const std::uint32_t port : service.terms.fixed_ports) {
      if (fixed_ports_.contains(port)) used_ports.insert(port);
    }
    if (service.at_least == 0) continue;
    into.budgets.push_back({name_with_namespace(service), instances_of_service(service),
                            service.healthy - std::min(service.healthy, service.at_least)});
  }
  std::map<std::string, std::map<std::string, std::string>>
      attributes;  // The attributes to add, keyed by agent id.
  for (const auto& [group, abilities] : lacks_) {
    for (const std::string& agent : (*groups_)[group].agents) {
      for (const services::Ability one : abilities)
        attributes[agent][lacking_ability_attribute(one)] = ability_group_name(group);
    }
  }
  if (attributes.empty() && used_ports.empty()) return;
  for (SnapshotAgent& agent : into.agents) {
    agent.attributes.merge(attributes[agent.id]);
    const Ranges offered = parse_ranges(agent.ports).value_or(Ranges());
    const auto taken = taken_ports_.find(agent.id);
    for (const std::uint32_t port : used_ports) {
      if (!offered.contains(port) || (taken != taken_ports_.end() && taken->second.contains(port)))
        agent.attributes[lacking_port_attribute(port)] = "true";
    }
  }
}

}  // namespace meseta::planning
