#include "tests/oracles/allocator_oracle.hpp"

#include <algorithm>
#include <tuple>

#include "engine/base/int128.hpp"
#include "tests/fakes/glob_matchers.hpp"

namespace meseta::oracles {

namespace {

bool names(const std::set<std::string>& roles, const std::string& role) {
  return roles.empty() || roles.count(role) > 0;
}

}  // namespace

Time AllocatorOracle::grid_after(Time t) const {
  Time grid;
  grid.ns = t.ns - t.ns % options_.interval.ns;
  return grid + options_.interval;
}

void AllocatorOracle::look(AgentId agent, Time not_before) {
  std::optional<Time>& first = agents_.at(agent).not_before;
  if (!idle(agent)) return forget(agent);
  if (not_before == Time{}) agents_.at(agent).freed = false;
  if (!first || not_before < *first) {
    first = not_before;
  }
}

void AllocatorOracle::forget_what_is_too_small() {
  for (const auto& [id, agent] : agents_) {
    if (!idle(id)) forget(id);
  }
}

void AllocatorOracle::forget(AgentId agent) {
  agents_.at(agent).not_before.reset();
  agents_.at(agent).freed = false;
}

void AllocatorOracle::look_at_all() {
  for (const auto& [id, agent] : agents_) look(id, Time{});
}

void AllocatorOracle::set_agent(AgentId agent, const Resources& total, Time now) {
  expire(now);
  agents_[agent].total = total;
  if (!idle(agent)) forget(agent);
  look_changed(agent, now);
  look_at_others_changed(now);
}

void AllocatorOracle::add_agent(AgentId agent, const Resources& total, Time now,
                                const AgentFacts& facts) {
  expire(now);
  agents_[agent].facts = facts;
  set_agent(agent, total, now);
}

void AllocatorOracle::set_facts(AgentId agent, const AgentFacts& facts, Time now) {
  expire(now);
  const AgentFacts before = std::exchange(agents_.at(agent).facts, facts);
  if (before == facts) return;
  if (before.attributes != facts.attributes) {
    std::erase_if(filters_, [&](const Filter& filter) { return filter.agent == agent; });
  }
  look_changed(agent, now);
}

void AllocatorOracle::set_whitelist(const std::optional<std::vector<Text>>& hostnames, Time now) {
  expire(now);
  std::set<AgentId> were;
  for (const auto& [id, agent] : agents_) {
    if (whitelisted(id)) were.insert(id);
  }
  options_.rules.whitelist = hostnames.transform([](const std::vector<Text>& names) {
    std::set<std::string> whitelist;
    for (const Text& name : names) whitelist.insert(name.str());
    return whitelist;
  });
  for (const auto& [id, agent] : agents_) {
    if (whitelisted(id) && were.count(id) == 0) look_changed(id, now);
  }
}

void AllocatorOracle::remove_agent(AgentId agent, Time now) {
  expire(now);
  std::erase_if(filters_, [&](const Filter& filter) { return filter.agent == agent; });
  std::erase_if(turns_, [&](const auto& turn) { return turn.first.second == agent; });
  agents_.erase(agent);
  look_at_others_freed(now);
}

void AllocatorOracle::set_agent_active(AgentId agent, bool active, Time now) {
  if (active) expire(now);
  if (agents_.at(agent).active == active) return;
  agents_.at(agent).active = active;
  if (!idle(agent)) forget(agent);
  look_freed(agent, now);
  if (active) look_at_others_freed(now);
}

void AllocatorOracle::drop_filters(AgentId agent, Time now) {
  expire(now);
  std::erase_if(filters_, [&](const Filter& filter) { return filter.agent == agent; });
  look_changed(agent, now);
}

void AllocatorOracle::set_framework(FrameworkId framework, const std::string& name,
                                    const std::set<std::string>& roles,
                                    const std::set<std::string>& suppressed,
                                    const ExclusionTerms& terms, const OracleSizes& smallest) {
  const Amounts pool_before = pool();
  std::set<std::string> were_active;
  for (const auto& [role, membership] : frameworks_[framework].roles) {
    if (active({framework, role})) were_active.insert(role);
  }
  Framework& record = frameworks_[framework];
  record.name = name;
  record.active = true;
  const ExclusionTerms before = std::exchange(record.terms, terms);
  const OracleSizes sizes = std::exchange(record.smallest, smallest);
  for (const std::string& role : roles) record.roles[role];
  for (auto& [role, membership] : record.roles) {
    const bool was_suppressed = membership.subscribed && membership.suppressed;
    membership = {roles.count(role) > 0, suppressed.count(role) > 0};
    if (was_suppressed && membership.subscribed && !membership.suppressed)
      revive(framework, {role});
    const bool was_active = were_active.count(role) > 0;
    const bool gained = !was_active || gains(role, before, terms) ||
                        sizes.count(role) != smallest.count(role) ||
                        (sizes.count(role) > 0 && sizes.at(role) != smallest.at(role));
    if (gained && active({framework, role})) wake({framework, role});
    if (membership.subscribed) continue;
    std::erase_if(filters_, [&, gone = Client{framework, role}](const Filter& filter) {
      return filter.client == gone;
    });
  }
  forget_what_is_too_small();
  if (headroom_grew(pool_before)) look_at_all();
}

void AllocatorOracle::remove_framework(FrameworkId framework) {
  set_framework_active(framework, false);
  std::erase_if(turns_, [&](const auto& turn) { return turn.first.first.first == framework; });
  frameworks_.erase(framework);
  forget_what_is_too_small();
  forget_unused_nodes();
}

void AllocatorOracle::set_framework_active(FrameworkId framework, bool active_now) {
  Framework& record = frameworks_.at(framework);
  const bool before = record.active;
  record.active = active_now;
  if (!active_now) {
    std::erase_if(filters_, [&](const Filter& filter) { return filter.client.first == framework; });
  }
  for (const auto& [role, membership] : record.roles) {
    if (!before && active({framework, role})) wake({framework, role});
  }
}

void AllocatorOracle::suppress(FrameworkId framework, const std::set<std::string>& roles) {
  for (auto& [role, membership] : frameworks_.at(framework).roles) {
    if (names(roles, role)) membership.suppressed = true;
  }
}

void AllocatorOracle::revive(FrameworkId framework, const std::set<std::string>& roles) {
  for (auto& [role, membership] : frameworks_.at(framework).roles) {
    if (!names(roles, role)) continue;
    membership.suppressed = false;
    std::erase_if(filters_, [&, revived = Client{framework, role}](const Filter& filter) {
      return filter.client == revived;
    });
    std::erase_if(turns_, [&, revived = Client{framework, role}](const auto& turn) {
      return turn.first.first == revived;
    });
    if (active({framework, role})) wake({framework, role});
  }
}

void AllocatorOracle::look_freed(AgentId agent, Time now) {
  if (!options_.batch) return look(agent, grid_after(now));
  if (!idle(agent)) return;
  Agent& record = agents_.at(agent);
  if (!record.freed && record.not_before && *record.not_before <= now) return;
  look(agent, std::min(std::max(now, batch_from_), grid_after(now)));
  record.freed = true;
}

void AllocatorOracle::look_changed(AgentId agent, Time now) {
  if (options_.batch) return look_freed(agent, now);
  look(agent, Time{});
}

void AllocatorOracle::decline(const Client& client, AgentId agent, const Resources& resources,
                              Time now, Duration refuse) {
  expire(now);
  held_.take(client, agent, resources);
  look_at_others(grid_after(now));
  const Time end = refuse > Duration{} ? now + std::max(refuse, options_.interval)
                                       : grid_after(now) - Duration{1};
  filters_.push_back({client, agent, resources, end});
  // If all clients would get the same offer, and all refuse it now, nothing has changed.
  const Resources special = agents_.at(agent).total.filter([](const Resource& resource) {
    return resource.reserved() || resource.revocable || resource.shared;
  });
  if (!special.empty() || !everybody_refuses(agent)) look(agent, grid_after(now));
}

void AllocatorOracle::rescind(const Client& client, AgentId agent, const Resources& resources,
                              Time now, bool from_all) {
  expire(now);
  held_.take(client, agent, resources);
  look_freed(agent, now);
  look_at_others_freed(now);
  if (active(client) && !from_all)
    filters_.push_back({client, agent, resources, grid_after(now) - Duration{1}});
}

void AllocatorOracle::release(const Client& client, AgentId agent, const Resources& resources,
                              Time now) {
  expire(now);
  held_.take(client, agent, resources);
  look_freed(agent, now);
  look_at_others_freed(now);
}

void AllocatorOracle::convert(const Client& client, AgentId agent, const Resources& from,
                              const Resources& to) {
  held_.take(client, agent, from);
  held_.add(client, agent, to);
  (agents_.at(agent).total -= from) += to;
  if (!idle(agent)) forget(agent);
  if (!to.shared().empty()) look(agent, Time{});
  const bool others = !(from + to)
                           .filter([&](const Resource& resource) {
                             return resource.reserved() && resource.role() != client.second;
                           })
                           .empty();
  if (others && !quotas_.empty()) look_at_all();
}

void AllocatorOracle::occupy(const Client& client, AgentId agent, const Resources& resources,
                             Time now) {
  expire(now);
  frameworks_.at(client.first).roles[client.second];
  held_.add(client, agent, resources);
  if (!idle(agent)) forget(agent);
  look_at_others(grid_after(now));
}

Resources AllocatorOracle::free(AgentId agent) const {
  return held_.free(agent, agents_.at(agent).total);
}

bool AllocatorOracle::active(const Client& client) const {
  const Framework& framework = frameworks_.at(client.first);
  const Membership& membership = framework.roles.at(client.second);
  return framework.active && membership.subscribed && !membership.suppressed;
}

bool AllocatorOracle::nobody_is_active() const {
  for (const auto& [id, framework] : frameworks_) {
    for (const auto& [role, membership] : framework.roles) {
      if (active({id, role})) return false;
    }
  }
  return true;
}

bool AllocatorOracle::refused(const Client& client, AgentId agent, const Resources& offer) const {
  return std::any_of(filters_.begin(), filters_.end(), [&](const Filter& filter) {
    return filter.client == client && filter.agent == agent && filter.refused.contains(offer);
  });
}

std::vector<std::string> AllocatorOracle::path(const Client& client) const {
  std::vector<std::string> nodes;
  const std::string& role = client.second;
  for (std::size_t i = 1; i <= role.size(); ++i) {
    if (i == role.size() || role[i] == '/') nodes.push_back(role.substr(0, i));
  }
  nodes.push_back(role + "/.");
  const std::string digits = std::to_string(client.first.word());
  // Sorts by name, then by id.
  nodes.push_back(role + "/./" + frameworks_.at(client.first).name + '\0' +
                  std::string(20 - digits.size(), '0') + digits);
  return nodes;
}

Quantities AllocatorOracle::held_below(const std::string& node) const {
  return held_.sum([&](const Client& client) {
    const std::vector<std::string> nodes = path(client);
    if (std::find(nodes.begin(), nodes.end(), node) == nodes.end()) return false;
    return node == nodes.back() || blocked_.count(client) == 0;
  });
}

AllocatorOracle::Fraction AllocatorOracle::share(const Quantities& held) const {
  Quantities totals;
  for (const auto& [id, agent] : agents_) totals += agent.total.scalars();
  Fraction most;
  totals.for_each([&](const ResourceName& name, Quantity total) {
    if (options_.excluded_names.count(std::string(name.view())) > 0) return;
    const Fraction fraction{held.get(name).milli, total.milli};
    if (Uint128(fraction.part) * Uint128(most.whole) >
        Uint128(most.part) * Uint128(fraction.whole)) {
      most = fraction;
    }
  });
  return most;
}

AllocatorOracle::Fraction AllocatorOracle::dominant_share(FrameworkId framework) const {
  return share(held_.sum([&](const Client& client) { return client.first == framework; }));
}

bool AllocatorOracle::node_before(const std::string& a, const std::string& b) const {
  const auto weight = [&](const std::string& node) {
    const auto found = options_.weights.find(node);
    return found == options_.weights.end() ? 1000 : found->second;
  };
  const auto granted = [&](const std::string& node) {
    const auto found = granted_.find(node);
    return found == granted_.end() ? 0 : found->second;
  };
  const Fraction x = share(held_below(a));
  const Fraction y = share(held_below(b));
  const Uint128 left = Uint128(x.part) * Uint128(y.whole) * Uint128(weight(b));
  const Uint128 right = Uint128(y.part) * Uint128(x.whole) * Uint128(weight(a));
  return std::tuple(left, granted(a)) < std::tuple(right, granted(b)) ||
         (left == right && granted(a) == granted(b) && a < b);
}

bool AllocatorOracle::before(const Client& a, const Client& b) const {
  if (options_.drawn) return options_.drawn(grants_, a);
  const std::vector<std::string> x = path(a);
  const std::vector<std::string> y = path(b);
  const auto [p, q] = std::mismatch(x.begin(), x.end(), y.begin(), y.end());
  return node_before(*p, *q);
}

void AllocatorOracle::expire(Time now) {
  std::erase_if(filters_, [&](const Filter& filter) {
    if (filter.end >= now) return false;
    look(filter.agent, grid_after(filter.end));
    return true;
  });
}

std::vector<AllocatorOracle::Grant> AllocatorOracle::run(Time now) {
  expire(now);
  if (turns_end_ <= now) {
    turns_.clear();
    turns_end_ = grid_after(now);
  }
  std::vector<Grant> grants;
  if (paused_ || nobody_is_active()) return grants;
  find_blocked(now);
  bool batch = false;
  for (auto& [id, agent] : agents_) {
    if (agent.not_before && *agent.not_before > now) continue;
    batch = batch || (agent.freed && batch_from_ <= now);
    forget(id);
    while (const std::optional<Grant> grant = next_grant(id)) {
      held_.add(grant->client, id, grant->resources);
      if (!grant->whole) turns_[{grant->client, id}] = free(id).non_shared() + agent.total.shared();
      grant->resources.shared().for_each([&](const Resource& r) { offered_volumes_.insert(r); });
      ++grants_;
      for (const std::string& node : path(grant->client)) granted_[node] = grants_;
      grants.push_back(*grant);
    }
    const bool turns = std::any_of(turns_.begin(), turns_.end(), [&, agent_id = id](const auto& t) {
      return t.first.second == agent_id;
    });
    if (turns || !offered_volumes_.empty()) look(id, grid_after(now));
    offered_volumes_.clear();
  }
  if (batch) batch_from_ = now + *options_.batch;
  return grants;
}

void AllocatorOracle::forget_unused_nodes() {
  std::set<std::string> used;
  for (const auto& [id, framework] : frameworks_) {
    for (const auto& [role, membership] : framework.roles) {
      for (const std::string& node : path({id, role})) used.insert(node);
    }
  }
  std::erase_if(granted_, [&](const auto& entry) { return used.count(entry.first) == 0; });
}

namespace {

bool glob(const std::string& regex, const std::string& text) { return glob_matches(regex, text); }

}  // namespace

ExclusionFacts AllocatorOracle::facts(AgentId agent) const {
  const Agent& record = agents_.at(agent);
  return {record.facts, record.total.gpus() > Quantity{}};
}

bool AllocatorOracle::whitelisted(AgentId agent) const {
  const auto& names = options_.rules.whitelist;
  return !names || names->count(agents_.at(agent).facts.hostname.str()) > 0;
}

bool AllocatorOracle::excluded(const Client& client, AgentId agent) const {
  const ExclusionTerms& terms = frameworks_.at(client.first).terms;
  return exclusion(options_.rules, terms, client.second, facts(agent), glob).has_value();
}

bool AllocatorOracle::gains(const std::string& role, const ExclusionTerms& before,
                            const ExclusionTerms& after) const {
  if (before.capabilities == after.capabilities && before.constraints == after.constraints) {
    return false;
  }
  if (before.capabilities.revocable_resources != after.capabilities.revocable_resources ||
      before.capabilities.shared_resources != after.capabilities.shared_resources ||
      before.capabilities.reservation_refinement != after.capabilities.reservation_refinement) {
    return true;
  }
  if (before.asks_hostname(role)) return true;
  return std::any_of(agents_.begin(), agents_.end(), [&](const auto& entry) {
    const ExclusionFacts about = facts(entry.first);
    return whitelisted(entry.first) && excludes_class(options_.rules, before, role, about, glob) &&
           !excludes_class(options_.rules, after, role, about, glob);
  });
}

}  // namespace meseta::oracles
