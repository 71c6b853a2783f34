#include "tests/oracles/registry_map.hpp"

#include <algorithm>

namespace meseta::oracles {

namespace {

template <class Id>
std::string key(const char* what, Id id) {
  return what + std::to_string(id.epoch) + "-" + std::to_string(id.number);
}
std::string key(const char* what, const Machine& machine) {
  return what + machine.hostname.str() + "/" + machine.ip.str();
}

std::string text(std::int64_t number) { return std::to_string(number); }
std::string away(Time since, bool shut_down) {
  return text(since.ns) + (shut_down ? ", shut down" : "");
}
std::string text(const DrainTerms& terms) {
  return (terms.grace_max ? text(terms.grace_max->ns) : "own grace") +
         (terms.mark_gone ? ", then gone" : "");
}
std::string text(const std::vector<Quantities::Amount>& amounts) {
  std::string list;
  for (const auto& [name, quantity] : amounts) {
    list += std::string(name.view()) + ":" + text(quantity.milli) + ";";
  }
  return list;
}
std::string text(const QuotaConfig& config) {
  return text(config.guarantees) + " to " + text(config.limits);
}

class Change {
 public:
  explicit Change(RegistryMap& map) : map_(map) {}

  void operator()(const AgentAdmitted& r) {
    if (has("gone ", r.agent)) return;
    map_[key("agent ", r.agent)] = r.info->hostname.str();
    map_.erase(key("unreachable ", r.agent));
  }
  void operator()(const AgentUnreachable& r) {
    if (!has("agent ", r.agent)) return;
    map_.emplace(key("unreachable ", r.agent), away(r.since, r.shut_down));
  }
  void operator()(const AgentReachable& r) { map_.erase(key("unreachable ", r.agent)); }
  void operator()(const AgentDeactivated& r) {
    if (has("agent ", r.agent)) map_[key("deactivated ", r.agent)];
  }
  void operator()(const AgentReactivated& r) {
    for (const char* what : {"deactivated ", "draining ", "drained "}) {
      map_.erase(key(what, r.agent));
    }
  }
  void operator()(const AgentDraining& r) {
    if (!has("agent ", r.agent)) return;
    map_[key("deactivated ", r.agent)];
    map_[key("draining ", r.agent)] = text(r.terms);
    map_.erase(key("drained ", r.agent));
  }
  void operator()(const AgentDrained& r) {
    if (has("draining ", r.agent)) map_[key("drained ", r.agent)];
  }
  void operator()(const AgentGone& r) {
    (*this)(AgentForgotten{r.agent});
    map_[key("gone ", r.agent)];
  }
  void operator()(const AgentForgotten& r) {
    (*this)(AgentReactivated{r.agent});
    map_.erase(key("unreachable ", r.agent));
    map_.erase(key("agent ", r.agent));
  }
  void operator()(const FrameworkAdmitted& r) {
    if (!has("ended ", r.framework)) map_[key("framework ", r.framework)] = r.info->name.str();
  }
  void operator()(const FrameworkRemoved& r) {
    if (map_.erase(key("framework ", r.framework)) > 0) map_[key("ended ", r.framework)];
  }
  void operator()(const WeightsUpdated& r) {
    for (const RoleWeight& w : r.weights) map_["weight " + w.role.str()] = text(w.weight_milli);
  }
  void operator()(const QuotasUpdated& r) {
    for (const QuotaConfig& config : r.configs) map_["quota " + config.role.str()] = text(config);
  }
  void operator()(const RateLimitsUpdated& r) {
    map_["rate limits"] = text(r.limits.aggregate_default_interval->ns);
  }
  void operator()(const MaintenanceScheduled& r) {
    std::erase_if(map_, [](const auto& entry) { return entry.first.starts_with("away "); });
    for (const MaintenanceWindow& window : r.windows) {
      for (const Machine& machine : window.machines) {
        map_[key("away ", machine)] = text(window.unavailability.start.ns);
      }
    }
  }
  void operator()(const MachinesDown& r) {
    for (const Machine& machine : r.machines) map_[key("down ", machine)];
  }
  void operator()(const MachinesUp& r) {
    for (const Machine& machine : r.machines) {
      map_.erase(key("down ", machine));
      map_.erase(key("away ", machine));
    }
  }
  template <class Other>
  void operator()(const Other&) {}  // Ignores the changes of agents and frameworks.

 private:
  template <class Id>
  [[nodiscard]] bool has(const char* what, Id id) const {
    return map_.count(key(what, id)) > 0;
  }

  RegistryMap& map_;
};

}  // namespace

void note(const Record& record, RegistryMap& map) { std::visit(Change(map), record); }

RegistryMap map_of(const Registry& registry) {
  RegistryMap map;
  for (const auto& [id, agent] : registry.agents()) {
    map[key("agent ", id)] = agent.info->hostname.str();
    if (!agent.reachable) {
      map[key("unreachable ", id)] = away(agent.unreachable_since, agent.shut_down);
    }
    if (agent.deactivated) map[key("deactivated ", id)];
    if (agent.drain) map[key("draining ", id)] = text(*agent.drain);
    if (agent.drained) map[key("drained ", id)];
  }
  for (const auto& [id, info] : registry.frameworks())
    map[key("framework ", id)] = info->name.str();
  for (std::uint32_t number = 0; number < 8; ++number) {
    if (registry.gone({1, number})) map[key("gone ", AgentId{1, number})];
    if (registry.removed({1, number})) map[key("ended ", FrameworkId{1, number})];
  }
  for (const auto& [role, weight] : registry.weights()) map["weight " + role.str()] = text(weight);
  for (const auto& [role, quota] : registry.quotas()) map["quota " + role.str()] = text(quota);
  if (const auto& limits = registry.rate_limits()) {
    map["rate limits"] = text(limits->aggregate_default_interval->ns);
  }
  for (const MaintenanceWindow& window : registry.maintenance().schedule()) {
    for (const Machine& machine : window.machines) {
      map[key("away ", machine)] = text(window.unavailability.start.ns);
    }
  }
  for (const Machine& machine : registry.maintenance().down()) map[key("down ", machine)];
  return map;
}

}  // namespace meseta::oracles
