// The proof works as follows. A task is stranded, that is, left without an agent, only if the other
// tasks spoil every agent that admits it now. They can spoil an agent in two ways:
//
//  1. They fill the agent. The agent's Slack says how many tasks that takes, and what share of
//     their total needs.
//  2. One of them forbids the agent or its whole place, by anti-affinity, spread or a host port.
//     Such a task is called a conflict, whatever its size.
//
// The proof assumes the worst case: the conflicts take the places with the most slack, and every
// other task is as large as the largest task. If the remaining agents have more slack than the
// other tasks can use up, at least one agent stays available in any order.
//
// Example: three tasks need 2 CPUs each, and two agents have 5 and 3 CPUs free. It takes two tasks
// to leave less than 2 CPUs on the first agent, and one task on the second. That makes three tasks,
// but only two can be placed before any given task, so every task gets an agent. With anti-affinity
// between the three tasks, the other two are conflicts that take both agents, and nothing is
// proved.
#include "planning/moves/certainty.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <vector>

#include "engine/demand/copy.hpp"
#include "planning/moves/agent_finder.hpp"

namespace meseta::planning {

namespace {

// The proof fails after this many steps, where a step examines one agent or one kind of task.
// Unlike a time limit, a step limit gives the same answer on every machine.
constexpr std::int64_t kProofStepsMax = 3'000'000;
// The number of agents that the first attempt at a proof considers. More agents can only add slack,
// so a few empty agents are often enough. Each further attempt considers four times as many.
constexpr std::size_t kProofAgentsFirst = 16;

// The minimum load that leaves a set of agents without enough free resources for a task, in two
// measures. Either measure can give a proof: `tasks` if the tasks are of similar size, and `volume`
// if a few tasks are much larger than the rest.
struct Slack {
  std::int64_t tasks = 0;  // The load as a number of other tasks.
  // The load as a share, where 1 is the total need of all tasks for one resource.
  double volume = 0;

  void operator+=(const Slack& other) {
    tasks += other.tasks;
    volume += other.volume;
  }
};

// Returns the resources that a task can make unusable for other tasks. A fraction of a GPU is
// rounded up, because it can make the whole card unusable.
Quantities blocked_resources(const DemandShape& needs) {
  Quantities amounts = quantities_of(needs);
  const std::int64_t cards = (needs.resources.gpus().milli + 999) / 1000;
  amounts.set(KnownName::Gpus, Quantity::whole(std::max<std::int64_t>(needs.cards, cards)));
  return amounts;
}

class PlaceProof {
 public:
  PlaceProof(Arrangement& cluster, std::span<const std::uint32_t> tasks)
      : cluster_(cluster), state_(cluster.state()) {
    std::map<std::uint32_t, std::int64_t> shapes;
    for (const std::uint32_t task : tasks) ++shapes[cluster.shape_of(task)];
    for (const ClusterState::Task& task : state_.pending) ++shapes[task.shape];
    for (const auto& [shape, count] : shapes) add_competitors(state_.shapes[shape], count);
  }

  // Returns true if a task of this shape is proved to get an agent. If `home` is not kNowhere, only
  // that agent is considered.
  [[nodiscard]] bool holds_for(std::uint32_t shape, std::uint32_t home) {
    const std::uint32_t kind = state_.shapes[shape].kind;
    const placement::Rules& rules = state_.rules(kind);
    // With affinity, the task may be scheduled before the neighbours that it needs, so nothing can
    // be proved.
    for (const placement::Neighbours& near : rules.affinity) {
      if (others_in(near.tasks, kind) > 0) return false;
    }
    Conflicts conflicts = conflicts_of(kind);
    const AgentFinder::Places* levelled = nullptr;
    for (const placement::SpreadRule& rule : rules.spread) {
      const std::int64_t others = others_in(rule.tasks, kind);
      const AgentFinder::Places& places = cluster_.finder().places(rule.per);
      // A rule that only limits the skew always allows the emptiest place, but that can be any
      // place.
      const bool levels = rules.spread.size() == 1 && rules.affinity.empty() && !places.single &&
                          rule.tasks_max == 0 && rule.places_min <= 1;
      if (others > 0 && levels) levelled = &places;
      add_conflict(conflicts, rule.per, others);
    }
    if (home != kNowhere) {
      return conflicts.empty() && !cluster_.violation(shape, home) &&
             outlasts(slack_of(shape, home));
    }
    // Reverse the finder's order, because it lists the fullest agents first, and they have the
    // least slack.
    std::vector<std::uint32_t> agents(cluster_.finder().agents().rbegin(),
                                      cluster_.finder().agents().rend());
    if (some_agent_is_left(shape, agents, conflicts, false)) return true;
    if (levelled == nullptr) return false;
    // The spread rule always allows some place, so it is enough to prove that every place keeps an
    // available agent.
    std::map<std::uint32_t, std::vector<std::uint32_t>> by_place;
    for (const std::uint32_t agent : agents) {
      if (!cluster_.is_gone(agent)) by_place[levelled->of_agent[agent]].push_back(agent);
    }
    by_place.erase(0);  // Place 0 holds the agents that lack the property.
    return std::ranges::all_of(by_place, [&](const auto& place) {
      return some_agent_is_left(shape, place.second, conflicts_of(kind), true);
    });
  }

 private:
  // Maps each property that defines places to the number of other tasks that can each forbid a
  // whole place. The empty key is for conflicts that forbid a single agent.
  using Conflicts = std::map<std::string, std::int64_t>;

  void add_competitors(const ClusterState::Shape& shape, std::int64_t count) {
    const placement::Rules& rules = state_.rules(shape.kind);
    const Quantities needs = blocked_resources(shape.needs);
    tasks_ += count;
    kinds_[shape.kind] += count;
    largest_ = largest_.max(needs);
    needs.for_each([&](const ResourceName& name, Quantity amount) {
      sums_[name] += static_cast<double>(amount.milli) * static_cast<double>(count);
    });
    if (!rules.host_ports.empty()) host_port_tasks_ += count;
    for (const placement::Neighbours& apart : rules.anti_affinity) {
      for (const std::uint32_t kind : cluster_.rule_index().kinds_of(apart.tasks)) {
        // Skip the task's own kind, because conflicts_of() already counts the rule for tasks of
        // that kind.
        if (--steps_ > 0 && kind != shape.kind)
          add_conflict(anti_affinity_conflicts_[kind], apart.per, count);
      }
    }
  }

  void add_conflict(Conflicts& conflicts, const std::string& per, std::int64_t tasks) {
    if (tasks > 0) conflicts[cluster_.finder().places(per).single ? "" : per] += tasks;
  }

  [[nodiscard]] std::int64_t others_in(const placement::Selector& tasks, std::uint32_t own) {
    std::int64_t sum = 0;
    for (const std::uint32_t kind : cluster_.rule_index().kinds_of(tasks)) {
      --steps_;
      const auto found = kinds_.find(kind);
      if (found != kinds_.end()) sum += found->second - (kind == own ? 1 : 0);
    }
    return sum;
  }

  // Returns the conflicts of a task of this kind that come from anti-affinity, in both directions,
  // and from host ports. Spread is not included.
  [[nodiscard]] Conflicts conflicts_of(std::uint32_t kind) {
    const placement::Rules& rules = state_.rules(kind);
    Conflicts conflicts = anti_affinity_conflicts_[kind];
    if (!rules.host_ports.empty() && host_port_tasks_ > 1) conflicts[""] += host_port_tasks_ - 1;
    for (const placement::Neighbours& apart : rules.anti_affinity) {
      add_conflict(conflicts, apart.per, others_in(apart.tasks, kind));
    }
    return conflicts;
  }

  // Returns the agent's slack for this shape, measured in the resource that runs out first. Ignores
  // all rules except `tasks_max`.
  [[nodiscard]] Slack slack_of(std::uint32_t shape, std::uint32_t agent) const {
    const ClusterState::Shape& wanted = state_.shapes[shape];
    if (!cluster_.is_open(agent) || !state_.suits(wanted, agent) ||
        !cluster_.resources_for(shape, agent)) {
      return {};
    }
    const bool counted_alike = wanted.needs.resources.non_scalars().empty() &&
                               (wanted.needs.cards == 0 || !cluster_.has_reservations(agent));
    // Sums say nothing about fixed ports or reserved GPUs, because a single other task may take
    // them.
    if (!counted_alike) return {1, 0};
    const Resources free = cluster_.usable(agent, state_.tenants[wanted.tenant].role);
    Quantities has = free.quantities();
    const Cards cards = free.cards();
    std::int64_t whole = 0;
    for (std::uint32_t i = 0; i < cards.end(); ++i) whole += cards.get(i) / Cards::kMilliMax;
    has.set(KnownName::Gpus, Quantity::whole(whole));

    const std::int64_t slots = cluster_.free_slots(agent).value_or(UINT32_MAX);
    Slack least{slots, static_cast<double>(slots) / static_cast<double>(tasks_)};
    blocked_resources(wanted.needs).for_each([&](const ResourceName& name, Quantity need) {
      const std::int64_t slack = has.get(name).milli - need.milli;
      const double all = sums_.at(name);
      // The agent has enough of this resource for all tasks together.
      if (static_cast<double>(has.get(name).milli) >= all) return;
      least.tasks =
          std::min(least.tasks, std::max<std::int64_t>(slack, 0) / largest_.get(name).milli + 1);
      least.volume = std::min(least.volume, std::max(static_cast<double>(slack), 0.0) / all);
    });
    return least;
  }

  // Returns true if the other tasks cannot use up the slack `sum`. There are `tasks_` - 1 other
  // tasks. Their volume is at most 1 for each resource, and the number of tasks counts as one more
  // resource.
  [[nodiscard]] bool outlasts(const Slack& sum) const {
    return steps_ > 0 &&
           (sum.tasks >= tasks_ || sum.volume > static_cast<double>(sums_.size() + 1));
  }

  // Returns the slack that remains if each conflict forbids the place with the most slack.
  // `slacks[i]` is the slack of `agents[i]`, and may cover only the first agents.
  [[nodiscard]] Slack slack_after(const Conflicts& conflicts, std::span<const std::uint32_t> agents,
                                  const std::vector<Slack>& slacks) {
    Slack left;
    for (const Slack& one : slacks) left += one;
    std::int64_t spent = 0;
    for (const auto& [per, count] : conflicts) {
      const auto* const places = per.empty() ? nullptr : &cluster_.finder().places(per);
      std::vector<Slack> sums(places == nullptr ? slacks.size() : places->count);
      for (std::size_t i = 0; i < slacks.size(); ++i) {
        sums[places == nullptr ? i : places->of_agent[agents[i]]] += slacks[i];
      }
      const std::size_t taken = std::min(sums.size(), static_cast<std::size_t>(count));
      std::ranges::sort(sums, std::greater<>(), &Slack::volume);
      for (std::size_t i = 0; i < taken; ++i) left.volume -= sums[i].volume;
      std::ranges::sort(sums, std::greater<>(), &Slack::tasks);
      for (std::size_t i = 0; i < taken; ++i) left.tasks -= sums[i].tasks;
      spent = std::ranges::count_if(std::span(sums).first(taken),
                                    [](const Slack& one) { return one.tasks > 0; });
    }
    // A task that is spent on forbidding one place cannot also fill another place.
    if (conflicts.size() == 1) left.tasks += spent;
    return left;
  }

  bool some_agent_is_left(std::uint32_t shape, std::span<const std::uint32_t> agents,
                          const Conflicts& conflicts, bool despite_spread) {
    std::vector<Slack> slacks;
    for (std::size_t next = kProofAgentsFirst; slacks.size() < agents.size() && steps_ > 0;
         next *= 4) {
      for (; slacks.size() < std::min(next, agents.size()); --steps_) {
        const std::uint32_t agent = agents[slacks.size()];
        const auto violation = cluster_.violation(shape, agent);
        const bool allowed =
            !violation || (despite_spread && violation->rule == placement::Rule::Spread);
        slacks.push_back(allowed ? slack_of(shape, agent) : Slack{});
      }
      if (outlasts(slack_after(conflicts, agents, slacks))) return true;
    }
    return false;
  }

  Arrangement& cluster_;
  const ClusterState& state_;
  std::int64_t steps_ = kProofStepsMax;
  // The following fields summarize all tasks that need an agent.
  std::int64_t tasks_ = 0;
  std::int64_t host_port_tasks_ = 0;  // The number of tasks with host ports.
  Quantities largest_;
  std::map<ResourceName, double> sums_;
  std::map<std::uint32_t, std::int64_t> kinds_;
  // For each kind, the conflicts that come from the anti-affinity of other kinds against it.
  std::map<std::uint32_t, Conflicts> anti_affinity_conflicts_;
};

// Returns true if a quota could block one of the tasks, assuming that all tasks counted against
// that task's role.
bool quotas_can_bind(const Arrangement& cluster, std::span<const std::uint32_t> tasks) {
  const ClusterState& state = cluster.state();
  if (!cluster.quota_ledger().any() && state.scenario.policy.max_offer.empty()) return false;
  std::vector<std::uint32_t> shapes;
  for (const std::uint32_t task : tasks) shapes.push_back(cluster.shape_of(task));
  for (const ClusterState::Task& task : state.pending) shapes.push_back(task.shape);
  Quantities sum;
  for (const std::uint32_t shape : shapes) {
    const Quantities needs = state.shapes[shape].needs.resources.scalars();
    if (!sum.addable(needs) || cluster.max_offer().cap(needs) != needs) return true;
    sum += needs;
  }
  return std::ranges::any_of(shapes, [&](std::uint32_t shape) {
    const QuotaBooks::Allowance allowed =
        cluster.quota_ledger().allowance(state.shapes[shape].tenant);
    return allowed.by_limit.cap(sum) != sum || allowed.by_guarantees.cap(sum) != sum;
  });
}

// Returns true if something that the proof does not model can affect the placement: waiting tasks
// of unknown shape, preemption by pending tasks, or quotas that may bind.
bool has_unknown_competitors(Arrangement& cluster, std::span<const std::uint32_t> tasks) {
  const ClusterState& state = cluster.state();
  if (state.waiting > state.pending.size()) return true;
  const bool limited = quotas_can_bind(cluster, tasks);
  for (std::uint32_t agent = 0; limited && agent < state.agents.size(); ++agent) {
    if (cluster.has_reservations(agent)) return true;
  }
  return std::ranges::any_of(state.pending, [&](const ClusterState::Task& task) {
    return limited || cluster.finder().outranks_any(task.shape);
  });
}

}  // namespace

bool surely_placed(Arrangement& cluster, std::span<const std::uint32_t> tasks) {
  if (tasks.empty()) return true;
  if (has_unknown_competitors(cluster, tasks)) return false;
  PlaceProof proof(cluster, tasks);
  std::vector<bool> proved(cluster.state().shapes.size());
  return std::ranges::all_of(tasks, [&](std::uint32_t task) {
    const std::uint32_t shape = cluster.shape_of(task);
    if (proved[shape]) return true;
    proved[shape] = cluster.home_of(task) == kNowhere;
    return proof.holds_for(shape, cluster.home_of(task));
  });
}

// The proof evicts all tasks at once. This covers budgets too, because a task that a budget still
// keeps on its agent spoils no more agents than a task that has moved.
bool surely_drained(Arrangement& cluster, std::span<const std::uint32_t> agents) {
  const Arrangement::Mark before = cluster.mark();
  std::vector<std::uint32_t> tasks;
  bool can_return = false;
  for (const std::uint32_t agent : agents) {
    cluster.cordon(agent);
    for (const std::uint32_t task : cluster.tasks_on(agent)) {
      if (cluster.rules_of(task).every_agent) continue;
      tasks.push_back(task);
      const auto violation = cluster.violation(cluster.shape_of(task), agent);
      if (cluster.has_rules() && (!violation || violation->rule != placement::Rule::Cordoned))
        can_return = true;
    }
  }
  for (const std::uint32_t task : tasks) cluster.evict(task);
  const bool sure = !can_return && surely_placed(cluster, tasks);
  cluster.roll_back(before);
  return sure;
}

}  // namespace meseta::planning
