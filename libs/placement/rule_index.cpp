#include "placement/rule_index.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/check.hpp"
#include "placement/rule_tables.hpp"

namespace meseta::placement {

namespace {

void drop_one(std::vector<std::uint32_t>& kinds, std::uint32_t kind) {
  const auto found = std::find(kinds.rbegin(), kinds.rend(), kind);
  CHECK(found != kinds.rend());
  *found = kinds.back();
  kinds.pop_back();
}

bool collide(const HostPort& a, const HostPort& b) {
  return a.number == b.number && a.protocol == b.protocol &&
         (a.address.empty() || b.address.empty() || a.address == b.address);
}

}  // namespace

RuleIndex::RuleIndex(Layout layout, std::shared_ptr<TextMatchers> matchers)
    : tables_(std::make_shared<RuleTables>(std::move(layout), std::move(matchers))),
      tasks_(tables_->layout.agents.size()),
      port_users_(tasks_.size()),
      tallies_(tables_->tallies.size()),
      scopes_(tables_->scopes.size()) {
  for (const Layout::Agent& agent : tables_->layout.agents) {
    const bool cordoned = tables_->layout.classes[agent.class_index].terms.cordoned;
    standings_.push_back(cordoned ? Standing::Cordoned : Standing::Open);
  }
  for (std::uint32_t agent = 0; agent < standings_.size(); ++agent) count_agent(agent, 1);
}

const Layout& RuleIndex::layout() const { return tables_->layout; }

void RuleIndex::add(std::uint32_t kind, std::uint32_t agent) {
  CHECK(standings_[agent] != Standing::Gone);
  tasks_[agent].push_back(kind);
  if (!layout().kinds[kind].host_ports.empty()) port_users_[agent].push_back(kind);
  count(kind, agent, 1);
}

void RuleIndex::remove(std::uint32_t kind, std::uint32_t agent) {
  drop_one(tasks_[agent], kind);
  if (!layout().kinds[kind].host_ports.empty()) drop_one(port_users_[agent], kind);
  count(kind, agent, -1);
}

void RuleIndex::set_standing(std::uint32_t agent, Standing standing) {
  if (standings_[agent] == standing) return;
  CHECK(standing != Standing::Gone || tasks_[agent].empty());
  count_agent(agent, -1);
  standings_[agent] = standing;
  count_agent(agent, 1);
}

std::uint32_t RuleIndex::tasks_on(std::uint32_t agent) const {
  return static_cast<std::uint32_t>(tasks_[agent].size());
}

bool RuleIndex::is_in_scope(std::uint32_t scope, std::uint32_t agent) const {
  const RuleTables::Scope& of = tables_->scopes[scope];
  return of.agents[agent] && (standings_[agent] == Standing::Open ||
                              (standings_[agent] == Standing::Cordoned && of.with_cordoned));
}

void RuleIndex::count(std::uint32_t kind, std::uint32_t agent, int change) {
  for (const std::uint32_t index : tables_->kinds[kind].member_of) {
    const RuleTables::Tally& tally = tables_->tallies[index];
    const std::uint32_t place = tally.per->places[agent];
    if (place != kAbsent && (tally.scope == kAbsent || is_in_scope(tally.scope, agent))) {
      tallies_[index].count(place, change);
    }
  }
}

// Adds the agent to the counts of agents if `change` is 1, or removes it if `change` is -1. The
// agent's tasks are recounted as well, but only if some spread rule ignores cordoned agents.
void RuleIndex::count_agent(std::uint32_t agent, int change) {
  bool with_tasks = false;
  for (std::uint32_t scope = 0; scope < scopes_.size(); ++scope) {
    const RuleTables::Scope& of = tables_->scopes[scope];
    with_tasks = with_tasks || !of.with_cordoned;
    if (is_in_scope(scope, agent)) scopes_[scope].count(of.per->places[agent], change);
  }
  if (!with_tasks) return;
  for (const std::uint32_t kind : tasks_[agent]) count(kind, agent, change);
}

std::uint32_t RuleIndex::tasks_in_place(std::uint32_t tally, std::uint32_t agent) const {
  return tallies_[tally].members_in(tables_->tallies[tally].per->places[agent]);
}

std::optional<RuleViolation> RuleIndex::violation(std::uint32_t kind, std::uint32_t agent) const {
  const RuleTables::Kind& of = tables_->kinds[kind];
  if (standings_[agent] == Standing::Gone) return RuleViolation{Rule::Gone};
  if (standings_[agent] == Standing::Cordoned && !of.tolerates_cordon)
    return RuleViolation{Rule::Cordoned};
  if (const auto found = static_violation(kind, agent)) return found;
  const auto& limit = layout().classes[layout().agents[agent].class_index].terms.tasks_max;
  if (limit && tasks_on(agent) >= *limit) return RuleViolation{Rule::TasksMax};
  return violation_by_tasks(kind, agent);
}

bool RuleIndex::holds_for_class(std::uint32_t kind, std::optional<RuleViolation> answer) const {
  const RuleTables::Kind& of = tables_->kinds[kind];
  const auto by_name = [&](std::uint32_t tally) { return tables_->tallies[tally].per->by_name; };
  if (answer && answer->rule == Rule::Spread) return !by_name(of.spread[answer->item]);
  for (const auto* const tallies : {&of.anti_affinity, &of.repelled_by, &of.spread, &of.affinity}) {
    if (std::any_of(tallies->begin(), tallies->end(), by_name)) return false;
  }
  return layout().kinds[kind].host_ports.empty();
}

std::optional<RuleViolation> RuleIndex::violation_by_tasks(std::uint32_t kind,
                                                           std::uint32_t agent) const {
  const RuleTables::Kind& of = tables_->kinds[kind];
  if (const auto found = port_violation(kind, agent)) return found;
  for (std::uint32_t i = 0; i < of.anti_affinity.size(); ++i) {
    if (tasks_in_place(of.anti_affinity[i], agent) > 0) return RuleViolation{Rule::AntiAffinity, i};
  }
  for (std::uint32_t i = 0; i < of.repelled_by.size(); ++i) {
    if (tasks_in_place(of.repelled_by[i], agent) > 0)
      return RuleViolation{Rule::OthersAntiAffinity, i};
  }
  if (const auto found = spread_violation(kind, agent)) return found;
  return affinity_violation(kind, agent);
}

std::optional<RuleViolation> RuleIndex::static_violation(std::uint32_t kind,
                                                         std::uint32_t agent) const {
  return tables_->static_violation(kind, agent);
}

std::uint32_t RuleIndex::tasks_max(std::uint32_t kind, std::uint32_t agent) const {
  const RuleTables::Kind& of = tables_->kinds[kind];
  const Rules& rules = layout().kinds[kind];
  const Standing worst = of.tolerates_cordon ? Standing::Cordoned : Standing::Open;
  if (standings_[agent] > worst || static_violation(kind, agent)) return 0;
  std::uint32_t tasks =
      layout().classes[layout().agents[agent].class_index].terms.tasks_max.value_or(UINT32_MAX);
  const auto limit = [&](std::uint32_t tally, std::uint32_t to) {
    const bool counted = of.is_in(tally) && tables_->tallies[tally].per->places[agent] != kAbsent;
    if (counted && to > 0) tasks = std::min(tasks, to);
  };
  for (const std::uint32_t tally : of.anti_affinity) limit(tally, 1);
  for (std::size_t i = 0; i < of.spread.size(); ++i) limit(of.spread[i], rules.spread[i].tasks_max);
  return rules.host_ports.empty() ? tasks : std::min(tasks, 1U);
}

std::optional<RuleViolation> RuleIndex::port_violation(std::uint32_t kind,
                                                       std::uint32_t agent) const {
  const std::vector<HostPort>& wanted = layout().kinds[kind].host_ports;
  for (std::uint32_t i = 0; i < wanted.size(); ++i) {
    for (const std::uint32_t other : port_users_[agent]) {
      for (const HostPort& taken : layout().kinds[other].host_ports) {
        if (collide(wanted[i], taken)) return RuleViolation{Rule::HostPort, i};
      }
    }
  }
  return std::nullopt;
}

std::optional<RuleViolation> RuleIndex::spread_violation(std::uint32_t kind,
                                                         std::uint32_t agent) const {
  const RuleTables::Kind& of = tables_->kinds[kind];
  for (std::uint32_t i = 0; i < of.spread.size(); ++i) {
    const RuleTables::Tally& tally = tables_->tallies[of.spread[i]];
    const SpreadCounts::NewTask task{.place = tally.per->places[agent],
                                     .places = scopes_[tally.scope].places(),
                                     .counts = of.is_in(of.spread[i])};
    if (task.place == kAbsent ||
        !tallies_[of.spread[i]].allows(layout().kinds[kind].spread[i], task)) {
      return RuleViolation{Rule::Spread, i};
    }
  }
  return std::nullopt;
}

// If no task matches the affinity rules yet, and the new task matches them itself, it may go to any
// place. Otherwise the first task of a group whose members require each other could never be
// placed.
std::optional<RuleViolation> RuleIndex::affinity_violation(std::uint32_t kind,
                                                           std::uint32_t agent) const {
  const RuleTables::Kind& of = tables_->kinds[kind];
  std::optional<RuleViolation> alone;
  bool first = true;
  for (std::uint32_t i = 0; i < of.affinity.size(); ++i) {
    const std::uint32_t tally = of.affinity[i];
    if (tables_->tallies[tally].per->places[agent] == kAbsent)
      return RuleViolation{Rule::Affinity, i};
    if (!alone && tasks_in_place(tally, agent) == 0) alone = RuleViolation{Rule::Affinity, i};
    first = first && tallies_[tally].places() == 0 && of.is_in(tally);
  }
  return first ? std::nullopt : alone;
}

std::uint32_t RuleIndex::filter_of(std::uint32_t kind) const { return tables_->kinds[kind].filter; }

bool RuleIndex::selects_itself(std::uint32_t kind) const {
  const RuleTables::Kind& of = tables_->kinds[kind];
  for (const auto* const tallies : {&of.affinity, &of.anti_affinity, &of.spread}) {
    for (const std::uint32_t tally : *tallies) {
      if (of.is_in(tally)) return true;
    }
  }
  return false;
}

std::vector<std::uint32_t> RuleIndex::tallies_of(std::uint32_t kind) const {
  const RuleTables::Kind& of = tables_->kinds[kind];
  std::vector<std::uint32_t> all;
  for (const auto* const some :
       {&of.member_of, &of.repelled_by, &of.affinity, &of.anti_affinity, &of.spread})
    all.insert(all.end(), some->begin(), some->end());
  return all;
}

std::vector<std::uint32_t> RuleIndex::kinds_of(const Selector& selector) const {
  return tables_->kinds_of(selector);
}

bool RuleIndex::selects(const Selector& selector, std::uint32_t agent) const {
  return tables_->meets(selector, agent);
}

bool RuleIndex::counts_for(const SpreadRule& rule, std::uint32_t kind, std::uint32_t agent) const {
  const bool cordoned =
      standings_[agent] != Standing::Open && !tables_->kinds[kind].tolerates_cordon;
  const std::optional<RuleViolation> first = static_violation(kind, agent);
  if (rule.honors_taints && (cordoned || (first && first->rule == Rule::Taint))) return false;
  if (!rule.honors_constraints || !first || first->rule == Rule::Volume) return true;
  return !tables_->constraint_violation(layout().kinds[kind], agent);
}

const std::string* RuleIndex::property(std::uint32_t agent, const std::string& name) const {
  return tables_->property(agent, name);
}

}  // namespace meseta::placement
