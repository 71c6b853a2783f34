#include "planning/moves/arrangement.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "engine/allocator/options.hpp"
#include "engine/demand/copy.hpp"
#include "model/components/scenario_rule_index.hpp"
#include "model/components/unwrap.hpp"
#include "planning/moves/agent_finder.hpp"

namespace meseta::planning {

using placement::Standing;

namespace {

placement::Layout layout_of_state(const ClusterState& state) {
  placement::Layout layout = meseta::layout_of(state.scenario);
  layout.agents.clear();
  for (const auto& host : state.agents) layout.agents.push_back({host.name, host.of_class});
  layout.kinds.insert(layout.kinds.end(), state.more_kinds.begin(), state.more_kinds.end());
  return layout;
}

std::set<ResourceName> wanted_resources(const ClusterState& state) {
  std::set<ResourceName> wanted{KnownName::Cpus, KnownName::Mem, KnownName::Disk, KnownName::Gpus};
  for (const ClusterState::Shape& shape : state.shapes) {
    if (shape.needs.ports > 0) wanted.insert(KnownName::Ports);
    if (shape.needs.resources.simple()) continue;
    shape.needs.resources.for_each([&](const Resource& entry) { wanted.insert(entry.name); });
  }
  return wanted;
}

// Returns the largest shape of each kind that has `every_agent`. A kind whose rules have a
// `replacement` is included even if it has no task.
std::vector<std::uint32_t> shapes_for_every_agent(const ClusterState& state) {
  std::map<std::uint32_t, std::uint32_t> by_kind;
  for (const auto* const tasks : {&state.tasks, &state.pending}) {
    for (const ClusterState::Task& task : *tasks) {
      const ClusterState::Shape& shape = state.shapes[task.shape];
      if (!state.rules(shape.kind).every_agent) continue;
      std::uint32_t& known = by_kind.try_emplace(shape.kind, task.shape).first->second;
      if (state.shapes[known].needs.resources < shape.needs.resources) known = task.shape;
    }
  }
  for (std::uint32_t shape = 0; shape < state.shapes.size(); ++shape) {
    const std::uint32_t kind = state.shapes[shape].kind;
    if (state.rules(kind).every_agent && !state.rules(kind).replacement.empty())
      by_kind.try_emplace(kind, shape);
  }
  std::vector<std::uint32_t> shapes;
  shapes.reserve(by_kind.size());
  for (const auto& [kind, shape] : by_kind) shapes.push_back(shape);
  return shapes;
}

}  // namespace

Arrangement::Arrangement(const ClusterState& state)
    : state_(state),
      has_rules_(state.has_rules()),
      rule_index_(rule_index_of(layout_of_state(state))),
      quota_ledger_(state),
      max_offer_(unwrap(parse_max_offer(state.scenario.policy.max_offer))),
      totals_(state.scenario.cluster.size()),
      budgets_(rule_index_.layout().kinds.size()),
      all_budgets_(plan_budgets(state, rule_index_)) {
  for (const PlanBudget& budget : all_budgets_) {
    for (const std::uint32_t kind : budget.kinds) {
      budgets_[kind].push_back(static_cast<std::uint32_t>(evictions_left_.size()));
    }
    evictions_left_.push_back(budget.away_max + budget.surge);
    has_at_least_ = has_at_least_ || budget.is_at_least;
  }
  if (has_rules_) every_agent_shapes_ = shapes_for_every_agent(state);
  add_agents();
  add_tasks();
  finder_ = std::make_unique<AgentFinder>(*this);
}

Arrangement::~Arrangement() = default;

// Copies the agents from the state. Ports and other resources that no task needs are left out,
// because they make each step much slower.
void Arrangement::add_agents() {
  const auto is_wanted = [names = wanted_resources(state_)](const Resource& entry) {
    return names.contains(entry.name);
  };
  agents_.reserve(state_.agents.size());
  for (std::uint32_t agent = 0; agent < state_.agents.size(); ++agent) {
    const ClusterState::Host& host = state_.agents[agent];
    Resources& total = totals_[host.of_class];
    if (total.empty()) total = host.total.filter(is_wanted);
    agents_.push_back({.free = host.free.filter(is_wanted),
                       .tasks_max = state_.scenario.cluster[host.of_class].terms.tasks_max,
                       .open = host.up && host.offered,
                       .counted = host.up,
                       .has_reservations = !total.simple() && !total.reserved().empty()});
    if (!is_open(agent))
      rule_index_.set_standing(agent, host.up ? Standing::Cordoned : Standing::Gone);
  }
}

void Arrangement::add_tasks() {
  tasks_.reserve(state_.tasks.size());
  held_.reserve(state_.tasks.size());
  for (std::uint32_t index = 0; index < state_.tasks.size(); ++index) {
    const ClusterState::Task& task = state_.tasks[index];
    tasks_.push_back({.shape = task.shape, .agent = task.agent, .home = task.home});
    held_.push_back(task.held);
    has_replacements_ = has_replacements_ || task.runs_as != kNowhere;
    if (task.agent == kNowhere) continue;
    tasks_.back().position = static_cast<std::uint32_t>(tasks_on(task.agent).size());
    agents_[task.agent].tasks.push_back(index);
    if (has_rules_) rule_index_.add(state_.shapes[task.shape].kind, task.agent);
  }
}

std::uint32_t Arrangement::at_least_budget(std::uint32_t task) const {
  if (!has_at_least_) return kNowhere;
  for (const std::uint32_t budget : budgets_of(task)) {
    if (all_budgets_[budget].is_at_least) return budget;
  }
  return kNowhere;
}

Resources Arrangement::usable(std::uint32_t agent, const std::string& role) const {
  return agents_[agent].has_reservations ? usable_by(free(agent), role) : free(agent);
}

std::optional<std::uint32_t> Arrangement::free_slots(std::uint32_t agent) const {
  const std::optional<std::uint32_t>& most = agents_[agent].tasks_max;
  if (!most) return std::nullopt;
  return *most - std::min(*most, static_cast<std::uint32_t>(tasks_on(agent).size()));
}

std::optional<placement::RuleViolation> Arrangement::violation(std::uint32_t shape,
                                                               std::uint32_t agent) const {
  return has_rules_ ? rule_index_.violation(state_.shapes[shape].kind, agent) : std::nullopt;
}

std::optional<Resources> Arrangement::resources_for(std::uint32_t shape,
                                                    std::uint32_t agent) const {
  const ClusterState::Shape& wanted = state_.shapes[shape];
  const DemandShape& needs = wanted.needs;
  if (agents_[agent].has_reservations) {
    return copy_of(needs, usable(agent, state_.tenants[wanted.tenant].role), 0);
  }
  if (needs.ports > 0 || needs.resources.gpus() > Quantity{}) return copy_of(needs, free(agent), 0);
  return free(agent).contains(needs.resources) ? std::optional(needs.resources) : std::nullopt;
}

std::string_view Arrangement::exceeded_limit(std::uint32_t shape, const Resources& taken) const {
  if (!quota_ledger_.any() && state_.scenario.policy.max_offer.empty()) return {};
  const Quantities amounts = taken.ordinary();
  if (max_offer_.cap(amounts) != amounts) return "max-offer";
  const QuotaBooks::Allowance allowed = quota_ledger_.allowance(state_.shapes[shape].tenant);
  if (allowed.by_limit.cap(amounts) != amounts) return "quota-limit";
  if (allowed.by_guarantees.cap(amounts) != amounts) return "quota-guarantee";
  return {};
}

std::optional<Resources> Arrangement::try_admit(std::uint32_t shape, std::uint32_t agent) const {
  if (!is_open(agent) || !state_.suits(state_.shapes[shape], agent)) return std::nullopt;
  std::optional<Resources> taken = resources_for(shape, agent);
  if (taken && (violation(shape, agent) || !exceeded_limit(shape, *taken).empty())) taken.reset();
  return taken;
}

bool Arrangement::admits(std::uint32_t shape, std::uint32_t agent) const {
  return try_admit(shape, agent).has_value();
}

std::uint32_t Arrangement::find(std::uint32_t shape) { return finder_->find(shape); }

std::uint32_t Arrangement::home_of(std::uint32_t task) const {
  if (!has_rules_ || !rules_of(task).every_agent) return kNowhere;
  return origin_of(task) != kNowhere ? origin_of(task) : tasks_[task].home;
}

std::uint32_t Arrangement::held_shape_of(std::uint32_t task) const {
  if (!has_replacements_ || task >= state_.tasks.size()) return shape_of(task);
  const ClusterState::Task& recorded = state_.tasks[task];
  return recorded.runs_as != kNowhere && held_[task] == recorded.held ? recorded.runs_as
                                                                      : recorded.shape;
}

std::uint32_t Arrangement::new_task(std::uint32_t shape, std::uint32_t home) {
  journal_.push_back({.kind = Change::Kind::Created});
  tasks_.push_back({.shape = shape, .home = home});
  held_.emplace_back();
  return static_cast<std::uint32_t>(tasks_.size() - 1);
}

bool Arrangement::put(std::uint32_t task, std::uint32_t agent) {
  std::optional<Resources> taken = try_admit(shape_of(task), agent);
  if (!taken) return false;
  assign(task, agent, *std::move(taken));
  return true;
}

void Arrangement::put_admitted(std::uint32_t task, std::uint32_t agent) {
  std::optional<Resources> taken = resources_for(shape_of(task), agent);
  CHECK(taken.has_value());
  assign(task, agent, *std::move(taken));
}

void Arrangement::assign(std::uint32_t task, std::uint32_t agent, Resources taken) {
  CHECK(agent_of(task) == kNowhere);
  if (held_[task] != taken) {
    journal_.push_back({.kind = Change::Kind::Held, .task = task});
    saved_.push_back(std::exchange(held_[task], std::move(taken)));
  }
  attach(task, agent);
  change_free(agent, free(agent) - held_[task]);
}

void Arrangement::evict(std::uint32_t task) { detach(task, agent_of(task)); }

void Arrangement::put_back(std::uint32_t task) {
  const std::uint32_t agent = origin_of(task);
  CHECK(agent != kNowhere);
  attach(task, agent);
  update_free(agent, task);
}

void Arrangement::attach(std::uint32_t task, std::uint32_t agent) {
  journal_.push_back(
      {.kind = Change::Kind::Moved, .agent = agent, .task = task, .before = tasks_[task]});
  set_task(task, {.shape = shape_of(task),
                  .agent = agent,
                  .position = static_cast<std::uint32_t>(tasks_on(agent).size())});
}

void Arrangement::detach(std::uint32_t task, std::uint32_t origin) {
  const std::uint32_t agent = agent_of(task);
  CHECK(agent != kNowhere);
  journal_.push_back(
      {.kind = Change::Kind::Moved, .agent = agent, .task = task, .before = tasks_[task]});
  set_task(task, {.shape = shape_of(task), .origin = origin});
  update_free(agent, task);
}

// Moves the task onto or off an agent. Exactly one of the task's old value and `now` has an agent.
void Arrangement::set_task(std::uint32_t task, const Task& now) {
  const Task old = tasks_[task];
  const bool enters = now.agent != kNowhere;
  const Task& placed = enters ? now : old;
  std::vector<std::uint32_t>& tasks = agents_[placed.agent].tasks;
  if (enters) tasks.push_back(task);
  std::swap(tasks[placed.position], tasks.back());
  tasks_[tasks.back()].position = static_cast<std::uint32_t>(tasks.size() - 1);
  tasks_[tasks[placed.position]].position = placed.position;
  if (!enters) tasks.pop_back();
  tasks_[task] = now;

  const ClusterState::Shape& shape = state_.shapes[now.shape];
  if (quota_ledger_.any()) quota_ledger_.count_task(shape.tenant, held_[task], enters);
  if (watcher_ != nullptr) watcher_->task_counted(now.shape, placed.agent, enters ? 1 : -1);
  finder_->mark_stale(placed.agent);
  if (!enters) finder_->reset_searches();
  if (!has_rules_) return;
  enters ? rule_index_.add(shape.kind, placed.agent) : rule_index_.remove(shape.kind, placed.agent);
  // Update the budgets only for evictions and their reversal, which change the origin. The
  // exception is a task with `every_agent`: it has no origin when it ends with its agent, but
  // `at_least` counts it.
  if (old.origin == now.origin &&
      (at_least_budget(task) == kNowhere || !rules_of(task).every_agent))
    return;
  for (const std::uint32_t budget : budgets_[shape.kind])
    evictions_left_[budget] += enters ? 1 : -1;
}

// Updates the agent's free resources after `task` has entered or left. On an overcommitted agent
// they are recomputed, because a task that leaves can free less than it held.
void Arrangement::update_free(std::uint32_t agent, std::uint32_t task) {
  if (!is_open(agent)) return;
  const ClusterState::Host& host = state_.agents[agent];
  if (!host.overcommitted) {
    const bool there = agent_of(task) == agent;
    change_free(agent, there ? free(agent) - held_[task] : free(agent) + held_[task]);
    return;
  }
  Resources left = totals_[host.of_class];
  std::vector<std::uint32_t> tasks = agents_[agent].tasks;
  std::sort(tasks.begin(), tasks.end());
  for (const std::uint32_t one : tasks) state_.take(held_shape_of(one), left);
  change_free(agent, std::move(left));
}

void Arrangement::change_free(std::uint32_t agent, Resources free) {
  journal_.push_back({.kind = Change::Kind::Free, .agent = agent});
  saved_.push_back(agents_[agent].free);
  set_free(agent, std::move(free));
}

void Arrangement::set_free(std::uint32_t agent, Resources free) {
  if (quota_ledger_.any() && is_open(agent)) {
    quota_ledger_.count_free(agents_[agent].free, false);
    quota_ledger_.count_free(free, true);
  }
  agents_[agent].free = std::move(free);
}

void Arrangement::change_status(std::uint32_t agent, Status status) {
  journal_.push_back(
      {.kind = Change::Kind::Status,
       .status = {rule_index_.standing(agent), is_open(agent), agents_[agent].counted},
       .agent = agent});
  set_status(agent, status);
}

void Arrangement::set_status(std::uint32_t agent, Status status) {
  Agent& one = agents_[agent];
  if (quota_ledger_.any()) {
    if (one.open != status.open) quota_ledger_.count_free(one.free, status.open);
    if (one.counted != status.counted) quota_ledger_.count_reservations(agent, status.counted);
  }
  one.open = status.open;
  one.counted = status.counted;
  if (rule_index_.standing(agent) != status.standing)
    rule_index_.set_standing(agent, status.standing);
  if (watcher_ != nullptr) watcher_->agent_changed(agent);
  finder_->mark_stale(agent);
  finder_->reset_searches();
}

void Arrangement::cordon(std::uint32_t agent) {
  if (agents_[agent].counted) change_status(agent, {Standing::Cordoned});
}

void Arrangement::clear(std::uint32_t agent) {
  cordon(agent);
  for (const std::uint32_t task : tasks_on(agent)) {
    __builtin_prefetch(&tasks_[task]);
    __builtin_prefetch(&held_[task]);
  }
  while (!tasks_on(agent).empty()) {
    const std::uint32_t task = tasks_on(agent).back();
    detach(task, has_rules_ && rules_of(task).every_agent ? kNowhere : agent);
  }
}

void Arrangement::remove(std::uint32_t agent) {
  clear(agent);
  if (!is_gone(agent)) change_status(agent, {Standing::Gone});
}

bool Arrangement::add(std::uint32_t agent) {
  CHECK(is_gone(agent));
  const ClusterState::Host& host = state_.agents[agent];
  change_free(agent, totals_[host.of_class]);
  change_status(agent, {Standing::Open, host.offered, true});
  bool whole = true;
  for (const std::uint32_t shape : every_agent_shapes_) {
    const ClusterState::Shape& wanted = state_.shapes[shape];
    if (!state_.suits(wanted, agent) || rule_index_.static_violation(wanted.kind, agent)) continue;
    whole = put(new_task(shape, agent), agent) && whole;
  }
  return whole;
}

void Arrangement::roll_back(Mark mark) {
  for (; journal_.size() > mark; journal_.pop_back()) {
    const Change& change = journal_.back();
    switch (change.kind) {
      case Change::Kind::Created:
        tasks_.pop_back();
        held_.pop_back();
        break;
      case Change::Kind::Moved:
        set_task(change.task, change.before);
        break;
      case Change::Kind::Free:
        set_free(change.agent, std::move(saved_.back()));
        saved_.pop_back();
        break;
      case Change::Kind::Held:
        held_[change.task] = std::move(saved_.back());
        saved_.pop_back();
        break;
      case Change::Kind::Status:
        set_status(change.agent, change.status);
        break;
    }
  }
}

std::vector<std::uint32_t> Arrangement::changed_since(Mark mark) const {
  std::vector<std::uint32_t> agents;
  for (const Change& change : std::span(journal_).subspan(mark)) {
    if (change.agent == kNowhere) continue;
    if (agents.empty() || agents.back() != change.agent) agents.push_back(change.agent);
  }
  std::sort(agents.begin(), agents.end());
  agents.erase(std::unique(agents.begin(), agents.end()), agents.end());
  return agents;
}

}  // namespace meseta::planning
