#include "placement/board.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/check.hpp"
#include "placement/board_tables.hpp"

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

Board::Board(Layout layout, std::shared_ptr<TextMatchers> matchers)
    : tables_(std::make_shared<BoardTables>(std::move(layout), std::move(matchers))),
      tasks_(tables_->layout.agents.size()),
      listeners_(tasks_.size()),
      tallies_(tables_->tallies.size()),
      scopes_(tables_->scopes.size()) {
  for (const Layout::Agent& agent : tables_->layout.agents) {
    const bool cordoned = tables_->layout.classes[agent.of_class].terms.cordoned;
    standings_.push_back(cordoned ? Standing::Cordoned : Standing::Open);
  }
  for (std::uint32_t agent = 0; agent < standings_.size(); ++agent) count_agent(agent, 1);
}

const Layout& Board::layout() const { return tables_->layout; }

void Board::add(std::uint32_t kind, std::uint32_t agent) {
  CHECK(standings_[agent] != Standing::Gone);
  tasks_[agent].push_back(kind);
  if (!layout().kinds[kind].host_ports.empty()) listeners_[agent].push_back(kind);
  count(kind, agent, 1);
}

void Board::remove(std::uint32_t kind, std::uint32_t agent) {
  drop_one(tasks_[agent], kind);
  if (!layout().kinds[kind].host_ports.empty()) drop_one(listeners_[agent], kind);
  count(kind, agent, -1);
}

void Board::set_standing(std::uint32_t agent, Standing standing) {
  if (standings_[agent] == standing) return;
  CHECK(standing != Standing::Gone || tasks_[agent].empty());
  count_agent(agent, -1);
  standings_[agent] = standing;
  count_agent(agent, 1);
}

std::uint32_t Board::tasks_on(std::uint32_t agent) const {
  return static_cast<std::uint32_t>(tasks_[agent].size());
}

bool Board::counts(std::uint32_t scope, std::uint32_t agent) const {
  const BoardTables::Scope& of = tables_->scopes[scope];
  return of.agents[agent] && (standings_[agent] == Standing::Open ||
                              (standings_[agent] == Standing::Cordoned && of.with_cordoned));
}

void Board::count(std::uint32_t kind, std::uint32_t agent, int change) {
  for (const std::uint32_t index : tables_->kinds[kind].member_of) {
    const BoardTables::Tally& tally = tables_->tallies[index];
    const std::uint32_t place = tally.per->places[agent];
    if (place != kAbsent && (tally.scope == kAbsent || counts(tally.scope, agent))) {
      tallies_[index].count(place, change);
    }
  }
}

// Its tasks are counted again only if a cordon can change whether they count.
void Board::count_agent(std::uint32_t agent, int change) {
  bool with_tasks = false;
  for (std::uint32_t scope = 0; scope < scopes_.size(); ++scope) {
    const BoardTables::Scope& of = tables_->scopes[scope];
    with_tasks = with_tasks || !of.with_cordoned;
    if (counts(scope, agent)) scopes_[scope].count(of.per->places[agent], change);
  }
  if (!with_tasks) return;
  for (const std::uint32_t kind : tasks_[agent]) count(kind, agent, change);
}

std::uint32_t Board::beside(std::uint32_t tally, std::uint32_t agent) const {
  return tallies_[tally].in(tables_->tallies[tally].per->places[agent]);
}

std::optional<Veto> Board::veto(std::uint32_t kind, std::uint32_t agent) const {
  const BoardTables::Kind& of = tables_->kinds[kind];
  if (standings_[agent] == Standing::Gone) return Veto{Rule::Gone};
  if (standings_[agent] == Standing::Cordoned && !of.tolerates_cordon) return Veto{Rule::Cordoned};
  if (const auto found = lasting_veto(kind, agent)) return found;
  const auto& limit = layout().classes[layout().agents[agent].of_class].terms.tasks_max;
  if (limit && tasks_on(agent) >= *limit) return Veto{Rule::TasksMax};
  if (const auto found = port_veto(kind, agent)) return found;
  for (std::uint32_t i = 0; i < of.anti_affinity.size(); ++i) {
    if (beside(of.anti_affinity[i], agent) > 0) return Veto{Rule::AntiAffinity, i};
  }
  for (std::uint32_t i = 0; i < of.shunned_by.size(); ++i) {
    if (beside(of.shunned_by[i], agent) > 0) return Veto{Rule::OthersAntiAffinity, i};
  }
  if (const auto found = spread_veto(kind, agent)) return found;
  return affinity_veto(kind, agent);
}

std::optional<Veto> Board::lasting_veto(std::uint32_t kind, std::uint32_t agent) const {
  return tables_->lasting_veto(kind, agent);
}

std::uint32_t Board::most(std::uint32_t kind, std::uint32_t agent) const {
  const BoardTables::Kind& of = tables_->kinds[kind];
  const Rules& rules = layout().kinds[kind];
  const Standing worst = of.tolerates_cordon ? Standing::Cordoned : Standing::Open;
  if (standings_[agent] > worst || lasting_veto(kind, agent)) return 0;
  std::uint32_t tasks =
      layout().classes[layout().agents[agent].of_class].terms.tasks_max.value_or(UINT32_MAX);
  const auto limit = [&](std::uint32_t tally, std::uint32_t to) {
    const bool counted = of.is_in(tally) && tables_->tallies[tally].per->places[agent] != kAbsent;
    if (counted && to > 0) tasks = std::min(tasks, to);
  };
  for (const std::uint32_t tally : of.anti_affinity) limit(tally, 1);
  for (std::size_t i = 0; i < of.spread.size(); ++i) limit(of.spread[i], rules.spread[i].tasks_max);
  return rules.host_ports.empty() ? tasks : std::min(tasks, 1U);
}

std::optional<Veto> Board::port_veto(std::uint32_t kind, std::uint32_t agent) const {
  const std::vector<HostPort>& wanted = layout().kinds[kind].host_ports;
  for (std::uint32_t i = 0; i < wanted.size(); ++i) {
    for (const std::uint32_t other : listeners_[agent]) {
      for (const HostPort& taken : layout().kinds[other].host_ports) {
        if (collide(wanted[i], taken)) return Veto{Rule::HostPort, i};
      }
    }
  }
  return std::nullopt;
}

std::optional<Veto> Board::spread_veto(std::uint32_t kind, std::uint32_t agent) const {
  const BoardTables::Kind& of = tables_->kinds[kind];
  for (std::uint32_t i = 0; i < of.spread.size(); ++i) {
    const BoardTables::Tally& tally = tables_->tallies[of.spread[i]];
    const Crowd::Newcomer task{.place = tally.per->places[agent],
                               .places = scopes_[tally.scope].places(),
                               .counts = of.is_in(of.spread[i])};
    if (task.place == kAbsent ||
        !tallies_[of.spread[i]].allows(layout().kinds[kind].spread[i], task)) {
      return Veto{Rule::Spread, i};
    }
  }
  return std::nullopt;
}

// The first of a group whose members want each other can go anywhere.
std::optional<Veto> Board::affinity_veto(std::uint32_t kind, std::uint32_t agent) const {
  const BoardTables::Kind& of = tables_->kinds[kind];
  std::optional<Veto> alone;
  bool first = true;
  for (std::uint32_t i = 0; i < of.affinity.size(); ++i) {
    const std::uint32_t tally = of.affinity[i];
    if (tables_->tallies[tally].per->places[agent] == kAbsent) return Veto{Rule::Affinity, i};
    if (!alone && beside(tally, agent) == 0) alone = Veto{Rule::Affinity, i};
    first = first && tallies_[tally].places() == 0 && of.is_in(tally);
  }
  return first ? std::nullopt : alone;
}

std::uint32_t Board::filter_of(std::uint32_t kind) const { return tables_->kinds[kind].filter; }

bool Board::selects_itself(std::uint32_t kind) const {
  const BoardTables::Kind& of = tables_->kinds[kind];
  for (const auto* const tallies : {&of.affinity, &of.anti_affinity, &of.spread}) {
    for (const std::uint32_t tally : *tallies) {
      if (of.is_in(tally)) return true;
    }
  }
  return false;
}

std::vector<std::uint32_t> Board::kinds_of(const Selector& selector) const {
  return tables_->kinds_of(selector);
}

const std::string* Board::property(std::uint32_t agent, const std::string& name) const {
  return tables_->property(agent, name);
}

}  // namespace meseta::placement
