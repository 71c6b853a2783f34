#include "placement/rule_tables.hpp"

#include <algorithm>
#include <numeric>

#include "engine/event/encoder.hpp"

namespace meseta::placement {

namespace {

template <class... Parts>
std::string key_of(const Parts&... parts) {
  std::string bytes;
  (Encoder(bytes).encode(parts), ...);
  return bytes;
}

template <class T>
std::uint32_t size_of(const std::vector<T>& list) {
  return static_cast<std::uint32_t>(list.size());
}

const std::string* label_of(const std::vector<Label>& labels, const std::string& name) {
  for (const Label& label : labels) {
    if (label.name == name) return &label.value;
  }
  return nullptr;
}

}  // namespace

bool tolerates(const Rules& rules, const Taint& taint) {
  return std::any_of(rules.tolerations.begin(), rules.tolerations.end(),
                     [&](const Toleration& one) {
                       return (one.key.empty() || one.key == taint.key) &&
                              (!one.value || one.value == taint.value) &&
                              (!one.effect || one.effect == taint.effect);
                     });
}

bool RuleTables::Kind::is_in(std::uint32_t tally) const {
  return std::binary_search(member_of.begin(), member_of.end(), tally);
}

RuleTables::RuleTables(Layout of, std::shared_ptr<TextMatchers> matchers)
    : layout(std::move(of)), kinds(layout.kinds.size()), matcher_(std::move(matchers)) {
  const Taint cordon{.key = std::string(kCordonTaint)};
  for (std::uint32_t kind = 0; kind < kinds.size(); ++kind) {
    for (const Label& label : layout.kinds[kind].labels) {
      labelled_[{label.name, label.value}].push_back(kind);
    }
    kinds[kind].tolerates_cordon = tolerates(layout.kinds[kind], cordon);
    add_filter(kind);
  }
  for (std::uint32_t kind = 0; kind < kinds.size(); ++kind) add_tallies(kind);
  for (Kind& kind : kinds) std::sort(kind.member_of.begin(), kind.member_of.end());
}

const RuleTables::Column& RuleTables::column(const std::string& name) {
  const auto [found, added] = columns_.try_emplace(name);
  Column& new_column = found->second;
  if (!added) return new_column;
  std::map<std::string, std::uint32_t> numbers;
  const auto place_of = [&](const std::string& value) {
    const auto [number, fresh] = numbers.try_emplace(value, size_of(new_column.values));
    if (fresh) new_column.values.push_back(value);
    return number->second;
  };
  // The place of each class. No value means that each agent's own name is its place.
  std::vector<std::optional<std::uint32_t>> of_class;
  for (const Layout::Class& agents : layout.classes) {
    const std::string* const label = label_of(agents.terms.labels, name);
    const auto value = label != nullptr ? *label : property_of(agents.info, name);
    if (label != nullptr ? *label == kOwnName : name == "hostname") {
      new_column.by_name = true;
      of_class.emplace_back();
    } else {
      of_class.emplace_back(value ? place_of(*value) : kAbsent);
    }
  }
  for (const Layout::Agent& agent : layout.agents) {
    const std::optional<std::uint32_t> place = of_class[agent.class_index];
    new_column.places.push_back(place ? *place : place_of(agent.name));
  }
  return new_column;
}

const std::string* RuleTables::property(std::uint32_t agent, const std::string& name) {
  const Column& all = column(name);
  return all.places[agent] == kAbsent ? nullptr : &all.values[all.places[agent]];
}

void RuleTables::add_filter(std::uint32_t kind) {
  const Rules& rules = layout.kinds[kind];
  const auto [number, added] = filter_numbers_.try_emplace(
      key_of(rules.constraints, rules.any_of, rules.tolerations, rules.volumes), size_of(filters_));
  kinds[kind].filter = number->second;
  if (!added) return;
  Filter& filter = filters_.emplace_back();
  const auto note = [&](const Selector& selector) {
    for (const Condition& one : selector)
      filter.by_name = filter.by_name || column(one.property).by_name;
  };
  note(rules.constraints);
  for (const Selector& selector : rules.any_of) note(selector);
  for (const BoundVolume& volume : rules.volumes) {
    for (const Selector& selector : volume.any_of) note(selector);
  }
}

void RuleTables::add_tallies(std::uint32_t kind) {
  const Rules& rules = layout.kinds[kind];
  Kind& derived = kinds[kind];
  Selector all;
  for (const Neighbours& one : rules.affinity)
    all.insert(all.end(), one.tasks.begin(), one.tasks.end());
  for (const Neighbours& one : rules.affinity)
    derived.affinity.push_back(tally_of(all, one.per, kAbsent));
  for (const SpreadRule& one : rules.spread) {
    derived.spread.push_back(tally_of(one.tasks, one.per, scope_of(kind, one)));
  }
  for (const Neighbours& one : rules.anti_affinity) {
    derived.anti_affinity.push_back(tally_of(one.tasks, one.per, kAbsent));
    const auto [tally, added] =
        repelling_tallies_.try_emplace(derived.anti_affinity.back(), size_of(tallies));
    derived.member_of.push_back(tally->second);
    if (!added) continue;
    tallies.push_back({.per = &column(one.per), .anti_affinity = &one});
    for (const std::uint32_t other : kinds_of(one.tasks))
      kinds[other].repelled_by.push_back(tally->second);
  }
}

// Returns the index of the Scope for one spread rule of the kind, and creates the scope if needed.
// An agent that lacks the property of any of the kind's spread rules counts for none of these
// rules.
std::uint32_t RuleTables::scope_of(std::uint32_t kind, const SpreadRule& rule) {
  const Rules& rules = layout.kinds[kind];
  std::string key = key_of(rule.per, rule.honors_constraints, rule.honors_taints);
  if (rule.honors_constraints) key += key_of(rules.constraints, rules.any_of);
  if (rule.honors_taints) key += key_of(rules.tolerations);
  const bool by_name = filters_[kinds[kind].filter].by_name;
  for (const SpreadRule& one : rules.spread) key += key_of(one.per);
  const auto [number, added] = scope_numbers_.try_emplace(key, size_of(scopes));
  if (!added) return number->second;
  Scope scope{&column(rule.per), {}, !rule.honors_taints || kinds[kind].tolerates_cordon};
  bool counts = false;
  for (std::uint32_t agent = 0; agent < layout.agents.size(); ++agent) {
    if (by_name || agent == 0 ||
        layout.agents[agent].class_index != layout.agents[agent - 1].class_index) {
      const auto has = [&](const SpreadRule& one) { return property(agent, one.per) != nullptr; };
      counts = std::all_of(rules.spread.begin(), rules.spread.end(), has) &&
               !(rule.honors_constraints && constraint_violation(rules, agent)) &&
               !(rule.honors_taints && taint_violation(rules, agent));
    }
    scope.agents.push_back(counts);
  }
  scopes.push_back(std::move(scope));
  return number->second;
}

std::uint32_t RuleTables::tally_of(const Selector& tasks, const std::string& per,
                                   std::uint32_t scope) {
  const auto [number, added] =
      tally_numbers_.try_emplace(key_of(tasks, per, scope), size_of(tallies));
  if (!added) return number->second;
  tallies.push_back({&column(per), scope});
  for (const std::uint32_t kind : kinds_of(tasks)) kinds[kind].member_of.push_back(number->second);
  return number->second;
}

// Returns the kinds whose labels match the selector. To save time, it tests only the kinds that
// have the rarest of the labels that the selector requires.
std::vector<std::uint32_t> RuleTables::kinds_of(const Selector& selector) {
  std::vector<const std::vector<std::uint32_t>*> rarest;
  std::size_t fewest = SIZE_MAX;
  for (const Condition& one : selector) {
    if (one.negated || (one.kind != Condition::Kind::Equals && one.kind != Condition::Kind::In))
      continue;
    std::vector<const std::vector<std::uint32_t>*> lists;
    std::size_t size = 0;
    for (const std::string_view value : values_of(one)) {
      const auto list = labelled_.find({one.property, value});
      if (list != labelled_.end()) size += lists.emplace_back(&list->second)->size();
    }
    if (size < fewest) rarest = std::move(lists);
    fewest = std::min(fewest, size);
  }
  std::vector<std::uint32_t> found(fewest == SIZE_MAX ? kinds.size() : 0);
  std::iota(found.begin(), found.end(), 0U);
  for (const auto* const list : rarest) found.insert(found.end(), list->begin(), list->end());
  std::sort(found.begin(), found.end());
  found.erase(std::unique(found.begin(), found.end()), found.end());
  std::erase_if(found, [&](std::uint32_t kind) {
    return !std::all_of(selector.begin(), selector.end(), [&](const Condition& one) {
      return matcher_.holds_for(one, label_of(layout.kinds[kind].labels, one.property));
    });
  });
  return found;
}

bool RuleTables::meets(const Selector& selector, std::uint32_t agent) {
  return std::all_of(selector.begin(), selector.end(), [&](const Condition& one) {
    return matcher_.holds_for(one, property(agent, one.property));
  });
}

bool RuleTables::meets_any(const std::vector<Selector>& alternatives, std::uint32_t agent) {
  for (const Selector& selector : alternatives) {
    if (meets(selector, agent)) return true;
  }
  return alternatives.empty();
}

std::optional<RuleViolation> RuleTables::taint_violation(const Rules& rules,
                                                         std::uint32_t agent) const {
  const std::vector<Taint>& taints = layout.classes[layout.agents[agent].class_index].terms.taints;
  for (std::uint32_t i = 0; i < taints.size(); ++i) {
    if (taints[i].effect != Effect::PreferNoSchedule && !tolerates(rules, taints[i]))
      return RuleViolation{Rule::Taint, i};
  }
  return std::nullopt;
}

// Returns the first constraint that the agent violates. A violation of `any_of` is reported with
// the item number that follows the last constraint.
std::optional<RuleViolation> RuleTables::constraint_violation(const Rules& rules,
                                                              std::uint32_t agent) {
  for (std::uint32_t i = 0; i < rules.constraints.size(); ++i) {
    const Condition& one = rules.constraints[i];
    if (!matcher_.holds_for(one, property(agent, one.property)))
      return RuleViolation{Rule::Constraint, i};
  }
  if (meets_any(rules.any_of, agent)) return std::nullopt;
  return RuleViolation{Rule::Constraint, size_of(rules.constraints)};
}

std::optional<RuleViolation> RuleTables::find_static_violation(const Rules& rules,
                                                               std::uint32_t agent) {
  if (const auto violation = taint_violation(rules, agent)) return violation;
  if (const auto violation = constraint_violation(rules, agent)) return violation;
  for (std::uint32_t i = 0; i < rules.volumes.size(); ++i) {
    if (!meets_any(rules.volumes[i].any_of, agent)) return RuleViolation{Rule::Volume, i};
  }
  return std::nullopt;
}

std::optional<RuleViolation> RuleTables::static_violation(std::uint32_t kind, std::uint32_t agent) {
  Filter& filter = filters_[kinds[kind].filter];
  if (filter.by_name) return find_static_violation(layout.kinds[kind], agent);
  if (filter.known.empty()) filter.known.resize(layout.classes.size());
  std::uint16_t& known = filter.known[layout.agents[agent].class_index];
  if (known == 0) {
    const std::optional<RuleViolation> answer = find_static_violation(layout.kinds[kind], agent);
    const auto same = std::find(filter.answers.begin(), filter.answers.end(), answer);
    known = static_cast<std::uint16_t>(same - filter.answers.begin() + 1);
    if (same == filter.answers.end()) filter.answers.push_back(answer);
  }
  return filter.answers[known - 1U];
}

}  // namespace meseta::placement
