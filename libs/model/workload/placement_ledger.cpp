#include "model/workload/placement_ledger.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

#include "engine/base/check.hpp"

namespace meseta {

namespace {

constexpr std::size_t kNamedAgentsMax = 256;

// Adds an anti-affinity rule to each kind that runs on every agent, so that an agent gets at most
// one task of the kind. A lost task then waits for its own agent, because all other agents already
// have such a task.
placement::Layout with_one_on_each(placement::Layout layout) {
  for (placement::Rules& rules : layout.kinds) {
    if (!rules.every_agent) continue;
    rules.labels.push_back({"(rules)", rules.name});
    rules.anti_affinity.push_back(
        {{{"(rules)", placement::Condition::Kind::Equals, false, rules.name}}, "hostname"});
  }
  return layout;
}

}  // namespace

PlacementLedger::PlacementLedger(placement::Layout layout, std::shared_ptr<TextMatchers> matchers,
                                 Duration grace)
    : rule_index_(with_one_on_each(std::move(layout)), std::move(matchers)),
      first_sites_(rule_index_.layout().classes.size() + 1),
      grace_(grace) {
  const placement::Layout& all = rule_index_.layout();
  for (std::uint32_t i = 0; i < all.kinds.size(); ++i) kinds_.insert(Text(all.kinds[i].name), i);
  for (std::uint32_t i = 0; i < all.agents.size(); ++i) {
    named_sites_.insert(Text(all.agents[i].name), i);
    ++first_sites_[all.agents[i].class_index + 1];
  }
  std::partial_sum(first_sites_.begin(), first_sites_.end(), first_sites_.begin());
}

std::uint32_t PlacementLedger::kind(const Text& rules) const {
  const std::uint32_t* const found = kinds_.find(rules);
  return found == nullptr ? 0 : *found;
}

std::uint32_t PlacementLedger::site(AgentId agent, const Text& hostname) {
  if (const std::uint32_t* const known = sites_.find(agent)) return *known;
  return sites_[agent] = site(hostname);
}

std::uint32_t PlacementLedger::site(const Text& hostname) const {
  const std::uint32_t* const named = named_sites_.find(hostname);
  CHECK(named != nullptr);
  return *named;
}

void PlacementLedger::add(std::uint32_t kind, std::uint32_t site) {
  rule_index_.add(kind, site);
  ++changes_;
}

void PlacementLedger::remove(std::uint32_t kind, std::uint32_t site) {
  rule_index_.remove(kind, site);
  ++changes_;
}

const std::vector<bool>& PlacementLedger::suitable_sites(std::uint32_t kind) const {
  const std::uint32_t filter = rule_index_.filter_of(kind);
  if (suits_.size() <= filter) suits_.resize(filter + std::size_t{1});
  std::vector<bool>& suits = suits_[filter];
  for (auto at = static_cast<std::uint32_t>(suits.size()); at < sites(); ++at)
    suits.push_back(!rule_index_.static_violation(kind, at));
  return suits;
}

// All agents of a class have the same standing, because no agent is cordoned or removed during a
// run. Rules about zones also give the same result for the whole class. In that case, only the
// first agent of the class is checked.
std::vector<bool> PlacementLedger::allowed_sites(std::uint32_t kind,
                                                 const std::vector<bool>& classes) const {
  std::vector<bool> allowed = suitable_sites(kind);
  for (std::uint32_t of = 0; of < classes.size(); ++of) {
    const std::uint32_t first = first_sites_[of];
    const std::uint32_t end = first_sites_[of + 1];
    if (first == end) continue;
    const auto violation = rule_index_.violation_by_tasks(kind, first);
    const bool is_uniform = rule_index_.holds_for_class(kind, violation);
    if (!classes[of] || (is_uniform && violation)) {
      std::fill(allowed.begin() + first, allowed.begin() + end, false);
    } else if (!is_uniform || rule_index_.layout().classes[of].terms.tasks_max ||
               rule_index_.standing(first) != placement::Standing::Open) {
      for (std::uint32_t at = first; at < end; ++at) allowed[at] = allowed[at] && allows(kind, at);
    }
  }
  return allowed;
}

bool PlacementLedger::excludes_class(std::uint32_t kind, std::uint32_t of_class) const {
  const auto [excluded, added] =
      excluded_.insert(std::uint64_t{rule_index_.filter_of(kind)} << 32U | of_class, true);
  for (std::uint32_t at = first_sites_[of_class];
       added && *excluded && at < first_sites_[of_class + 1]; ++at) {
    *excluded = most(kind, at) == 0;
  }
  return *excluded;
}

bool PlacementLedger::can_open(std::uint32_t kind) const {
  return !rules(kind).spread.empty() || !rules(kind).affinity.empty();
}

bool PlacementLedger::is_placed_singly(std::uint32_t kind) const {
  return !rules(kind).host_ports.empty() || rule_index_.selects_itself(kind);
}

Attribute PlacementLedger::class_attribute(std::uint32_t of_class) {
  Attribute mark;
  mark.name = Text("meseta.class");
  mark.text = Text("c" + std::to_string(of_class));
  return mark;
}

AttributeConstraint PlacementLedger::host_constraint(std::uint32_t site, bool equals) const {
  using Test = AttributePredicate::Kind;
  return {{AttributeSelector::Kind::Hostname},
          {equals ? Test::TextEquals : Test::TextNotEquals,
           Text(rule_index_.layout().agents[site].name)}};
}

// Keeps the constraints short by choosing among three forms: a list of the open agents of a class,
// a whole class except its closed agents, or the whole cluster except the closed agents.
PlacementLedger::Choice PlacementLedger::choice(const std::vector<bool>& open,
                                                std::uint64_t turn) const {
  std::vector<std::uint32_t> all;
  std::vector<bool> by_class;
  std::size_t tests = 0;
  for (std::uint32_t of = 0; of < classes(); ++of) {
    const std::size_t before = all.size();
    std::size_t closed = 0;
    for (std::uint32_t at = first_sites_[of]; at < first_sites_[of + 1]; ++at) {
      if (open[at]) all.push_back(at);
      closed += open[at] ? 0 : 1;
    }
    by_class.push_back(closed + 1 < all.size() - before);
    tests += std::min(closed + 1, all.size() - before);
  }
  if (all.empty()) return {};
  std::vector<ConstraintGroup> groups;
  if (sites() - all.size() <= std::min(tests, kNamedAgentsMax)) {
    if (all.size() < sites()) groups.emplace_back();
    for (std::uint32_t at = 0; at < sites(); ++at) {
      if (!open[at]) groups[0].constraints.push_back(host_constraint(at, false));
    }
    return {std::move(groups)};
  }
  if (tests > kNamedAgentsMax) {
    for (std::size_t i = 0; i < kNamedAgentsMax; ++i) {
      groups.push_back({{host_constraint(all[(turn * kNamedAgentsMax + i) % all.size()], true)}});
    }
    return {std::move(groups), true};
  }
  for (std::uint32_t of = 0; of < classes(); ++of) {
    if (by_class[of]) {
      const Attribute mark = class_attribute(of);
      groups.emplace_back().constraints.push_back(
          {{AttributeSelector::Kind::AttributeName, mark.name},
           {AttributePredicate::Kind::TextEquals, mark.text}});
    }
    for (std::uint32_t at = first_sites_[of]; at < first_sites_[of + 1]; ++at) {
      if (by_class[of] && !open[at])
        groups.back().constraints.push_back(host_constraint(at, false));
      if (!by_class[of] && open[at]) groups.push_back({{host_constraint(at, true)}});
    }
  }
  return {std::move(groups)};
}

}  // namespace meseta
