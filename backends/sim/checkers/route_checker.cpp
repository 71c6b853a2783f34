#include "backends/sim/checkers/route_checker.hpp"

#include <algorithm>
#include <utility>

#include "backends/sim/world.hpp"
#include "services/host.hpp"

namespace meseta {

namespace {

constexpr Duration kRouteCheckInterval = seconds(2);
constexpr Duration kDeadPathUseMax = seconds(10);
// The time allowed, without faults, for a status update, one step of the services policy and one
// round of table updates.
constexpr Duration kRouteDelay = seconds(10);

// Returns the time that the master needs to notice a dead agent, plus the time that the other
// processes need to reconnect.
Duration settling_time(const PolicySpec& policy) {
  constexpr Duration kReconnection = minutes(3);
  return std::max(policy.agent_ping_timeout * (policy.max_agent_ping_timeouts + 1),
                  services::AgentTimeouts().silence) +
         kReconnection;
}

bool leads_to(const SimRouters::Router& router, const std::string& service, services::Ip address) {
  const auto entry = router.table.find(service);
  return entry != router.table.end() &&
         std::ranges::any_of(entry->second->members,
                             [&](const auto& one) { return one.serves && one.address == address; });
}

}  // namespace

RouteChecker::RouteChecker(const World& world, SimRouters& routers)
    : world_(world),
      routers_(routers),
      settles_within_(settling_time(world.scenario().policy)),
      last_fault_at_(world.start() - settles_within_),
      outages_(routers.routers().size()) {
  routers.after_each_round([this](Time now) {
    check_tables(now);
    check_paths(now);
  });
}

EventFilter RouteChecker::watched() const {
  return EventFilter::heard<Boot, Alarm>() | EventFilter::sent<Accept, Kill>();
}

const services::Instance* RouteChecker::instance_named(const Text& task) const {
  const services::Service* const service =
      world_.cast().services()->find(services::service_of(task));
  if (service == nullptr) return nullptr;
  const auto found = std::ranges::find(service->instances, task, &services::Instance::task);
  return found == service->instances.end() ? nullptr : &*found;
}

void RouteChecker::handled(const Handled& what, std::span<const Want> wants, Time now) {
  const Event& event = what.event;
  if (event.body.is<Boot>() && event.as<Boot>().role == Boot::Role::Scheduler &&
      event.as<Boot>().index == world_.cast().services_index()) {
    node_ = what.target;
  }
  if (what.target != node_) return;
  for (const Want& want : wants) {
    if (want.verb != Want::Verb::Send) continue;
    if (want.body.is<Kill>()) check_kill(want.body.as<Kill>().task, now);
    if (!want.body.is<Accept>()) continue;
    for_each_task(want.body.as<Accept>().operations,
                  [&](const Ref<TaskInfo>& task) { check_address(task->name, now); });
  }
  for (const services::Service& service : world_.cast().services()->services) {
    for (const services::Instance& one : service.instances) {
      const auto member = members_.find(one.task);
      if (member == members_.end()) continue;
      Time& since = member->second.leaves_since;
      since = one.draining ? std::min(since, now) : kTimeMax;
    }
  }
}

void RouteChecker::launched(const Run& run, Time) {
  if (const auto member = members_.find(run.task.name); member != members_.end())
    member->second.runs = true;
}

void RouteChecker::gone(const Run& run, Time) {
  if (const auto member = members_.find(run.task.name); member != members_.end())
    member->second.runs = false;
}

void RouteChecker::check_address(const Text& task, Time now) {
  const services::Instance* const instance = instance_named(task);
  if (instance == nullptr || instance->private_address == 0) return;
  const services::Ip address = instance->private_address;
  if (!members_.try_emplace(task, Member{.address = address}).second) return;
  const Text before = std::exchange(holders_[address], task);
  std::string other = !before.empty() && members_[before].runs ? before.str() : "";
  for (const services::Service& service : world_.cast().services()->services) {
    if (service.address == address || std::ranges::count(service.index_addresses, address) > 0)
      other = service.name;
  }
  if (other.empty()) return;
  violated(now, node_, "routes: " + task.str() + " gets the address of " + other);
}

void RouteChecker::check_kill(const Text& task, Time now) {
  const services::Instance* const instance = instance_named(task);
  const auto found = members_.find(task);
  if (instance == nullptr || found == members_.end()) return;
  Member& member = found->second;
  const bool is_in_order = instance->healthy && instance->failed_checks == 0 && !instance->end &&
                           !instance->is_abandoned();
  if (std::exchange(member.killed, true) || !is_in_order || !member.runs) return;
  const std::vector<SimRouters::Router>& routers = routers_.routers();
  for (std::uint32_t agent = 0; agent < routers.size(); ++agent) {
    const SimRouters::Router& router = routers[agent];
    if (router.connected_since >= std::min(member.leaves_since, now) ||
        router.behind_since <= now - services::NetworkTables::kAnswerTimeout ||
        !leads_to(router, services::service_of(task), member.address))
      continue;
    return violated(now, node_,
                    "routes: " + task.str() + " is stopped while " +
                        world_.cast().agent(agent)->hostname.str() + " routes connections to it");
  }
}

void RouteChecker::check_tables(Time now) {
  const FaultPlan& faults = world_.faults();
  if (std::exchange(faults_begun_, faults.begun()) < faults.begun() || faults.active() > 0)
    last_fault_at_ = now;
  if (now < next_check_ || !node_.valid()) return;
  next_check_ = now + kRouteCheckInterval;
  std::set<std::string> serving;
  for (const services::Service& service : world_.cast().services()->services) {
    for (const services::Instance& one : service.instances) {
      const auto member = members_.find(one.task);
      if (member == members_.end() || !member->second.runs || !one.healthy) continue;
      served_[one.private_address] = now;
      if (one.listed()) serving.insert(service.name);
    }
  }
  if (now - last_fault_at_ < settles_within_) return;
  const std::vector<SimRouters::Router>& routers = routers_.routers();
  for (std::uint32_t agent = 0; agent < routers.size(); ++agent) {
    if (routers[agent].connected_since > now - kRouteDelay) continue;
    for (const auto& [name, entry] : routers[agent].table) {
      for (const services::NetworkEntry::Member& member : entry->members) {
        Time& served = served_.try_emplace(member.address, now).first->second;
        if (member.serves && !serving.contains(name)) served = now;
        if (!member.serves || now - served <= kRouteDelay) continue;
        violated(now, node_,
                 "routes: " + world_.cast().agent(agent)->hostname.str() + " routes " + name +
                     " to " + holders_[member.address].str() + ", which is not healthy");
        served = now;
      }
    }
  }
}

// Checks that no agent keeps routing connections to an unreachable computer (rule 4). The check
// runs in the same rounds in which the routers probe, so it sees the same outages as they do.
void RouteChecker::check_paths(Time now) {
  if (now < next_path_check_) return;
  next_path_check_ = now + services::PeerLiveness::kProbeInterval;
  for (std::uint32_t agent = 0; agent < outages_.size(); ++agent) {
    const SimRouters::Router& router = routers_.routers()[agent];
    auto& outages = outages_[agent];
    const auto unreachable = routers_.unreachable_from(agent);
    std::erase_if(outages, [&](const auto& one) { return !unreachable.contains(one.first); });
    for (const std::uint64_t id : unreachable) outages.try_emplace(id, now);
    if (outages.empty() || router.probing_since > now - kDeadPathUseMax) continue;
    const auto is_reachable_server = [&](const services::NetworkEntry::Member& one) {
      return one.serves && !outages.contains(one.agent);
    };
    for (const auto& [name, entry] : router.table) {
      if (std::ranges::none_of(entry->members, is_reachable_server)) continue;
      for (const auto& target : services::targets_of(*entry, router.liveness.silent())) {
        const auto outage = outages.find(target.agent);
        if (outage == outages.end() || outage->second > now - kDeadPathUseMax) continue;
        violated(now, node_,
                 "routes: " + world_.cast().agent(agent)->hostname.str() + " routes " + name +
                     " to " + holders_[target.address].str() + ", which it cannot reach");
        outage->second = now;
      }
    }
  }
}

}  // namespace meseta
