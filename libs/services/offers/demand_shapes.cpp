#include "services/offers/demand_shapes.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "engine/constraints/limits.hpp"
#include "services/abilities/agent_fitness.hpp"
#include "services/data/data_offers.hpp"
#include "services/offers/agent_rules.hpp"
#include "services/offers/instance_counts.hpp"
#include "services/offers/instance_shape.hpp"
#include "services/reconcile/instance_launch.hpp"

namespace meseta::services {

namespace {

// How long a demand is restricted to the places with the fewest instances. By then the master has
// chosen its victims, and it assigns their resources to the unrestricted shape as well.
constexpr Duration kEmptiestPlacesFor = seconds(2);
constexpr Duration kSamePortsFor = seconds(30);

Constraint other_than(const std::string& property, const std::string& value) {
  return {property, Constraint::Kind::Equals, true, value};
}

AttributeConstraint for_master(const Constraint& one) {
  using Test = AttributePredicate::Kind;
  AttributeSelector selector{AttributeSelector::Kind::Hostname};
  if (one.property != "hostname") {
    selector = {AttributeSelector::Kind::AttributeName, Text(one.property)};
  }
  Test test = one.negated ? Test::NotExists : Test::Exists;
  if (one.kind == Constraint::Kind::Equals) {
    test = one.negated ? Test::TextNotEquals : Test::TextEquals;
  } else if (one.kind == Constraint::Kind::Matches) {
    test = one.negated ? Test::TextNotMatches : Test::TextMatches;
  }
  return {selector, {test, Text(one.text)}};
}

ConstraintGroup only_host(const std::string& hostname) {
  return {{for_master({"hostname", Constraint::Kind::Equals, false, hostname})}};
}

// Returns the constraints that an agent must meet for OfferPool::place() to choose it.
std::vector<Constraint> conditions_of(const Service& service, const TaskSpec& task,
                                      const InstanceCounts& counts) {
  std::vector<Constraint> all = task.constraints;
  if (!task.spread.empty()) all.push_back({.property = task.spread});
  for (const auto& [place, number] : counts.places.numbers) {
    if (counts.is_full(task, number)) {
      all.push_back(other_than(task.spread, place));
    }
  }
  if (!counts.only_moves(service, 0)) return all;
  std::set<std::string> leaving;
  for (const Instance& instance : service.instances) {
    if (instance.stop_request.reason == StopReason::Maintenance) leaving.insert(instance.hostname);
  }
  for (const auto& [host, reason] : service.unfit_reasons) {
    if (reason.kind == UnfitReason::Kind::Maintenance) leaving.insert(host);
  }
  for (const std::string& host : leaving) all.push_back(other_than("hostname", host));
  return all;
}

}  // namespace

void DemandShapes::set_agents(std::span<const KnownAgent> agents) {
  has_agent_list_ = true;
  agents_.clear();
  for (const KnownAgent& agent : agents) {
    if (agent.offered) agents_[agent.id] = agent.info;
  }
}

void DemandShapes::note_offers(std::span<const Offer> offers) {
  if (has_agent_list_) return;
  for (const Offer& offer : offers) agents_[offer.agent] = offer.info;
}

void DemandShapes::note_failed(AgentId agent) {
  if (!has_agent_list_) agents_.erase(agent);
}

bool DemandShapes::meets(const std::vector<Constraint>& constraints, const AgentInfo& agent) {
  return std::all_of(constraints.begin(), constraints.end(),
                     [&](const Constraint& one) { return filter_.holds(one, agent); });
}

bool DemandShapes::can_take(const Need& need, const TaskSpec& task, AgentId id,
                            const AgentInfo& agent) {
  if (AgentFitness(host_.abilities(), *need.service, task).is_unable(id)) return false;
  const bool forbidden = rules_ != nullptr && !rules_->violation(*need.service, agent).empty();
  return !forbidden && meets(task.constraints, agent);
}

bool DemandShapes::master_can_test(const Constraint& constraint) const {
  const std::string& name = constraint.property;
  const ConstraintLimits limits;
  if (name.size() > limits.name_bytes_max || constraint.text.size() > limits.regex_bytes_max)
    return false;
  if (constraint.kind > Constraint::Kind::Matches) return false;
  if (name == "domain" || name == "region" || name == "zone") return false;
  if (name == "hostname" || constraint.kind == Constraint::Kind::Exists) return true;
  bool is_text = constraint.kind == Constraint::Kind::Equals &&
                 constraint.text.find_first_of("0123456789+-.[{") != 0;
  for (const auto& [id, agent] : agents_) {
    const Attribute* const attribute = agent->attributes.find(name);
    if (attribute == nullptr) continue;
    if (attribute->kind != AttributeKind::Text) return false;
    is_text = true;
  }
  return is_text;
}

std::optional<DemandShapes::Groups> DemandShapes::groups_for(Need& need,
                                                             std::vector<Constraint> constraints,
                                                             const std::set<AgentId>& unable,
                                                             Time now) {
  // A demand can exclude only a limited number of hostnames. With more unable agents, the demand
  // lists the allowed agents instead.
  const bool names_unable = rules_ != nullptr || unable.size() <= kHostsMax;
  for (auto id = unable.begin(); names_unable && id != unable.end(); ++id)
    constraints.push_back(other_than("hostname", agents_.at(*id)->hostname.str()));
  if (rules_ != nullptr) {
    return rules_->constraint_groups(
        *need.service, [&](const AgentInfo& one) { return meets(constraints, one); }, now);
  }
  if (names_unable && constraints.empty()) return Groups();
  const auto can_test = [this](const Constraint& one) { return master_can_test(one); };
  if (names_unable && constraints.size() <= kHostsMax &&
      std::all_of(constraints.begin(), constraints.end(), can_test)) {
    ConstraintGroup group;
    for (const Constraint& one : constraints) group.constraints.push_back(for_master(one));
    return Groups{std::move(group)};
  }
  std::set<std::string> matching;
  // The hostnames of the agents that do not match. Several agents can share a hostname, so a
  // hostname is used only if all of its agents match.
  std::set<std::string> others;
  for (const auto& [id, agent] : agents_) {
    (!unable.contains(id) && meets(constraints, *agent) ? matching : others)
        .insert(agent->hostname.str());
  }
  Groups groups;
  for (const std::string& host : matching) {
    if (!others.contains(host)) groups.push_back(only_host(host));
  }
  // There are too many hosts for one demand, so rotate through them over time.
  if (groups.size() > kHostsMax) {
    const auto turn = static_cast<std::size_t>(now.ns / OfferRequests::kScanPauseMax.ns);
    const auto first = static_cast<std::ptrdiff_t>(turn * kHostsMax % groups.size());
    std::rotate(groups.begin(), groups.begin() + first, groups.end());
    groups.resize(kHostsMax);
  }
  if (!has_agent_list_ || groups.size() < matching.size()) {
    need.rescans = true;
    need.scan_needs = std::max(need.scan_needs, 1U);
  }
  return groups.empty() ? std::nullopt : std::optional(std::move(groups));
}

void DemandShapes::add_unbound(Need& need, const TaskSpec& task, std::uint32_t count, Time now) {
  const Service& service = *need.service;
  const bool compares = !task.spread.empty() || !task.data.empty();
  if (compares || task.container.all_gpus) need.scan_needs += count;
  // The number of GPUs differs between agents, which a shape cannot express. So use the offers of
  // all agents instead.
  if (task.container.all_gpus) {
    need.rescans = true;
    return;
  }
  InstanceCounts counts(service);
  std::vector<Constraint> conditions = conditions_of(service, task, counts);
  std::set<AgentId> unable;
  const AgentFitness fitness(host_.abilities(), service, task);
  for (const auto& [id, agent] : agents_) {
    if ((task.private_network && !host_.network_problem(id).empty()) || fitness.is_unable(id))
      unable.insert(id);
  }
  DemandShape shape = shape_of(service.name, task, task.ports);
  shape.resources += disk_of(task.data.megabytes);
  auto groups = groups_for(need, conditions, unable, now);
  if (!groups) return;
  shape.constraints = *std::move(groups);
  // With `spread`, ask for one instance at a time, because each launch changes which places may
  // take another instance.
  const std::uint32_t most = task.spread.empty() ? OfferRequests::kCopiesMax : 1;
  need.demands.push_back({.role = task.role, .copies = {make_ref(shape), std::min(count, most)}});
  if (task.spread.empty()) return;

  // Without the list of all agents, assume that an empty place exists, because a full agent may
  // never have been offered.
  std::uint32_t fewest = has_agent_list_ ? UINT32_MAX : 0;
  for (const auto& [id, agent] : agents_) {
    if (!has_agent_list_ || unable.contains(id) || !meets(conditions, *agent)) continue;
    const std::string place = property_of(*agent, task.spread).value_or("");
    fewest = std::min(fewest, counts.places.staying.members_in(counts.places.number(place)));
  }
  for (const auto& [place, number] : counts.places.numbers) {
    const bool closed = counts.is_full(task, number);
    if (counts.places.staying.members_in(number) > fewest && !closed)
      conditions.push_back(other_than(task.spread, place));
  }
  groups = groups_for(need, conditions, unable, now);
  if (!groups) return;
  shape.constraints = *std::move(groups);
  need.demands.back().preferred = make_ref(std::move(shape));
  need.demands.back().preferred_for = kEmptiestPlacesFor;
}

void DemandShapes::add_volume(Need& need, const TaskSpec& task, const DataVolume& volume) {
  const auto agent = agents_.find(volume.agent);
  const bool known = agent != agents_.end();
  if (known && !can_take(need, task, agent->first, *agent->second)) return;
  // Look at the offers of all agents regularly, because only they show whether someone else has
  // changed the volume.
  need.rescans = need.rescans || known || !has_agent_list_;
  const auto with_ports = [&](const std::vector<Port>& ports) {
    DemandShape shape =
        shape_of(need.service->name + kSlotSeparator + std::to_string(volume.index), task, ports);
    shape.resources += disk_with_volume(owner_, task, volume);
    if (known) shape.resources += further_gpus(task, *agent->second);
    shape.constraints = {only_host(known ? agent->second->hostname.str() : volume.hostname)};
    return make_ref(std::move(shape));
  };
  need.demands.push_back({.role = task.role,
                          .copies = {with_ports(task.ports), 1},
                          .preferred = with_ports(reuse_host_ports(task.ports, volume.ports)),
                          .preferred_for = kSamePortsFor});
}

void DemandShapes::add_slots(Need& need, std::span<const InstanceSlot> empty) {
  const Service& service = *need.service;
  std::uint32_t unnamed = 0;
  for (const DataVolume& volume : service.volumes) {
    const auto slot =
        std::partition_point(empty.begin(), empty.end(),
                             [&](const InstanceSlot& one) { return one.index < volume.index; });
    const bool wanted = slot != empty.end() && slot->index == volume.index;
    if (wanted && volume.phase != DataVolume::Phase::Deleting && need.demands.size() < kHostsMax) {
      add_volume(need, slot->version->task, volume);
    } else if (wanted || volume.phase != DataVolume::Phase::Ready) {
      if (!has_agent_list_ || agents_.contains(volume.agent)) ++unnamed;
    }
  }
  if (!service.has_data() && !empty.empty()) {
    std::map<Text, std::size_t> hosts;
    for (const auto& [id, agent] : agents_) ++hosts[agent->hostname];
    for (const InstanceSlot& slot : empty) {
      // add_unbound() makes the demand for the slots that have no agent yet.
      if (!slot.agent.valid()) continue;
      const auto agent = agents_.find(slot.agent);
      const TaskSpec& task = slot.version->task;
      if (agent == agents_.end() || hosts[agent->second->hostname] > 1 ||
          need.demands.size() == kHostsMax) {
        ++unnamed;
      } else if (can_take(need, task, agent->first, *agent->second)) {
        const std::string name =
            service.terms.everywhere ? meseta::to_string(slot.agent) : std::to_string(slot.index);
        DemandShape shape = shape_of(service.name + kSlotSeparator + name, task, task.ports);
        shape.resources += further_gpus(task, *agent->second);
        shape.constraints = {only_host(agent->second->hostname.str())};
        need.demands.push_back({.role = task.role, .copies = {make_ref(std::move(shape)), 1}});
      }
    }
  }
  if (service.terms.everywhere && !has_agent_list_) ++unnamed;
  need.scan_needs += unnamed;
  need.rescans = need.rescans || unnamed > 0;
}

}  // namespace meseta::services
