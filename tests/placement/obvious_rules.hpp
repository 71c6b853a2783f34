// obviously_allowed() is RuleIndex::violation() without any table: it looks at each task for each
// rule.
#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "placement/matcher.hpp"
#include "placement/rule_index.hpp"

namespace meseta::placement::testing {

struct Picture {
  struct Task {
    std::uint32_t kind;
    std::uint32_t agent;
  };
  Layout layout;
  std::vector<Standing> standings;
  std::vector<Task> tasks;

  [[nodiscard]] const AgentProperties& terms(std::uint32_t agent) const {
    return layout.classes[layout.agents[agent].class_index].terms;
  }
  [[nodiscard]] std::vector<Label> labels(std::uint32_t agent) const {
    std::vector<Label> all = terms(agent).labels;
    all.push_back({"hostname", layout.agents[agent].name});
    return all;
  }
  [[nodiscard]] static std::optional<std::string> value(const std::vector<Label>& all,
                                                        const std::string& name) {
    for (const Label& one : all) {
      if (one.name == name) return one.value;
    }
    return std::nullopt;
  }
  [[nodiscard]] static bool selects(const Selector& selector, const std::vector<Label>& all) {
    return std::all_of(selector.begin(), selector.end(), [&](const Condition& one) {
      const auto text = value(all, one.property);
      return Matcher(nullptr).holds_for(one, text ? &*text : nullptr);
    });
  }
  [[nodiscard]] bool meets(const std::vector<Selector>& any, std::uint32_t agent) const {
    return any.empty() || std::any_of(any.begin(), any.end(), [&](const Selector& one) {
             return selects(one, labels(agent));
           });
  }
  [[nodiscard]] bool meets(const Rules& rules, std::uint32_t agent) const {
    return selects(rules.constraints, labels(agent)) && meets(rules.any_of, agent);
  }
  [[nodiscard]] bool tolerates(const Rules& rules, std::uint32_t agent) const {
    std::vector<Taint> left = terms(agent).taints;
    if (standings[agent] == Standing::Cordoned) left.push_back({.key = std::string(kCordonTaint)});
    for (const Toleration& one : rules.tolerations) {
      std::erase_if(left, [&](const Taint& taint) {
        return taint == Taint{one.key.empty() ? taint.key : one.key,
                              one.value.value_or(taint.value), one.effect.value_or(taint.effect)};
      });
    }
    return left.empty();
  }
  [[nodiscard]] bool together(const std::string& per, std::uint32_t a, std::uint32_t b) const {
    return value(labels(a), per) && value(labels(a), per) == value(labels(b), per);
  }
  [[nodiscard]] bool shuns(Task a, Task b) const {
    const auto& all = layout.kinds[a.kind].anti_affinity;
    return std::any_of(all.begin(), all.end(), [&](const Neighbours& one) {
      return selects(one.tasks, layout.kinds[b.kind].labels) && together(one.per, a.agent, b.agent);
    });
  }

  [[nodiscard]] bool spreads(const Rules& rules, const SpreadRule& rule,
                             std::uint32_t agent) const {
    std::map<std::string, std::uint32_t> counts;
    for (std::uint32_t at = 0; at < standings.size(); ++at) {
      bool counted = standings[at] != Standing::Gone &&
                     (!rule.honors_constraints || meets(rules, at)) &&
                     (!rule.honors_taints || tolerates(rules, at));
      for (const SpreadRule& one : rules.spread) counted = counted && together(one.per, at, at);
      if (!counted && at == agent) return false;
      if (!counted) continue;
      counts[*value(labels(at), rule.per)] +=
          std::count_if(tasks.begin(), tasks.end(), [&](Task task) {
            return task.agent == at && selects(rule.tasks, layout.kinds[task.kind].labels);
          });
    }
    std::uint32_t fewest = counts.size() < rule.places_min ? 0 : UINT32_MAX;
    for (const auto& [place, count] : counts) fewest = std::min(fewest, count);
    const std::uint32_t then =
        counts[*value(labels(agent), rule.per)] + (selects(rule.tasks, rules.labels) ? 1 : 0);
    return (rule.skew_max == 0 || then <= fewest + rule.skew_max) &&
           (rule.tasks_max == 0 || then <= rule.tasks_max);
  }

  [[nodiscard]] bool has_neighbours(const Rules& rules, std::uint32_t agent) const {
    const auto wanted = [&](const Rules& other) {
      return std::all_of(rules.affinity.begin(), rules.affinity.end(),
                         [&](const Neighbours& one) { return selects(one.tasks, other.labels); });
    };
    bool all = true;
    bool anywhere = false;
    for (const Neighbours& one : rules.affinity) {
      if (!together(one.per, agent, agent)) return false;
      bool near = false;
      for (const Task task : tasks) {
        if (!wanted(layout.kinds[task.kind])) continue;
        anywhere = anywhere || together(one.per, task.agent, task.agent);
        near = near || together(one.per, task.agent, agent);
      }
      all = all && near;
    }
    return all || (!anywhere && wanted(rules));
  }
};

// Host ports have no addresses here.
inline bool obviously_allowed(const Picture& all, Picture::Task task) {
  const Rules& rules = all.layout.kinds[task.kind];
  const std::uint32_t agent = task.agent;
  bool allowed = all.standings[agent] != Standing::Gone && all.tolerates(rules, agent) &&
                 all.meets(rules, agent) && all.has_neighbours(rules, agent);
  for (const BoundVolume& volume : rules.volumes)
    allowed = allowed && all.meets(volume.any_of, agent);
  for (const SpreadRule& rule : rules.spread) allowed = allowed && all.spreads(rules, rule, agent);
  std::uint32_t there = 0;
  for (const Picture::Task other : all.tasks) {
    allowed = allowed && !all.shuns(task, other) && !all.shuns(other, task);
    if (other.agent != agent) continue;
    ++there;
    for (const HostPort& port : all.layout.kinds[other.kind].host_ports) {
      allowed = allowed && std::count(rules.host_ports.begin(), rules.host_ports.end(), port) == 0;
    }
  }
  return allowed && there < all.terms(agent).tasks_max.value_or(UINT32_MAX);
}

}  // namespace meseta::placement::testing
