// The method. A task is stranded only if the other tasks spoil each agent that admits it now. They
// can do that in two ways:
//
//  1. They fill the agent. Its Slack says how many tasks, and how much of their needs, that takes.
//  2. One of them forbids the agent or its whole place, by anti-affinity, spread or a host port.
//     Such a task is a conflict, whatever its size.
//
// The proof assumes the worst: the conflicts take the places with the most slack, and each other
// task is as large as the largest. If the remaining agents have more slack than the other tasks can
// use up, one agent is left in any order.
//
// Example: three tasks need 2 CPUs each, and two agents have 5 and 3 CPUs free. It takes two tasks
// to leave less than 2 CPUs on the first agent, and one on the second. That makes three, but each
// task has only two others, so each gets a place. With anti-affinity between the three, the two
// others are conflicts that take both agents, and nothing is proved.
#include "planning/moves/certainty.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <vector>

#include "engine/demand/copy.hpp"
#include "planning/moves/agent_finder.hpp"

namespace meseta::planning {

namespace {

// A step is a look at one agent or one kind of task. Beyond this number the proof fails. Unlike a
// time limit, it gives the same answer on each machine.
constexpr std::int64_t kProofStepsMax = 3'000'000;
// More agents only add slack, so a few empty ones often prove enough. Each further look takes four
// times as many.
constexpr std::size_t kProofAgentsFirst = 16;

// The least that it takes to leave agents without room for a task, in two measures. Each can give a
// proof: the first if the tasks are of similar size, the second if a few are much larger.
struct Slack {
  std::int64_t tasks = 0;  // The number of other tasks.
  double volume = 0;       // 1 is what all tasks together need of one resource.

  void operator+=(const Slack& other) {
    tasks += other.tasks;
    volume += other.volume;
  }
};

// A part of a card can spoil all of it.
Quantities spoiled_by(const DemandShape& needs) {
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
    for (const auto& [shape, count] : shapes) add_rivals(state_.shapes[shape], count);
  }

  // Whether a task of the shape surely gets a place. With `home`, no other agent counts.
  [[nodiscard]] bool holds_for(std::uint32_t shape, std::uint32_t home) {
    const std::uint32_t kind = state_.shapes[shape].kind;
    const placement::Rules& rules = state_.rules(kind);
    // The task may have its turn before the neighbours that it needs.
    for (const placement::Neighbours& near : rules.affinity) {
      if (others_in(near.tasks, kind) > 0) return false;
    }
    Conflicts conflicts = conflicts_of(kind);
    const AgentFinder::Places* levelled = nullptr;
    for (const placement::SpreadRule& rule : rules.spread) {
      const std::int64_t others = others_in(rule.tasks, kind);
      const AgentFinder::Places& places = cluster_.finder().places(rule.per);
      // The emptiest place is always allowed, but it can be any.
      const bool levels = rules.spread.size() == 1 && rules.affinity.empty() && !places.single &&
                          rule.tasks_max == 0 && rule.places_min <= 1;
      if (others > 0 && levels) levelled = &places;
      add_conflict(conflicts, rule.per, others);
    }
    if (home != kNowhere) {
      return conflicts.empty() && !cluster_.violation(shape, home) &&
             outlasts(slack_of(shape, home));
    }
    // The finder has the fullest agents first, and those have the least slack.
    std::vector<std::uint32_t> agents(cluster_.finder().agents().rbegin(),
                                      cluster_.finder().agents().rend());
    if (some_agent_is_left(shape, agents, conflicts, false)) return true;
    if (levelled == nullptr) return false;
    // Spread leaves some place open, so it is enough if each place keeps an agent.
    std::map<std::uint32_t, std::vector<std::uint32_t>> by_place;
    for (const std::uint32_t agent : agents) {
      if (!cluster_.gone(agent)) by_place[levelled->of_agent[agent]].push_back(agent);
    }
    by_place.erase(0);  // These agents lack the property.
    return std::ranges::all_of(by_place, [&](const auto& place) {
      return some_agent_is_left(shape, place.second, conflicts_of(kind), true);
    });
  }

 private:
  // The number of other tasks that can each forbid a whole place, by its property. The key for
  // single agents is empty.
  using Conflicts = std::map<std::string, std::int64_t>;

  void add_rivals(const ClusterState::Shape& shape, std::int64_t count) {
    const placement::Rules& rules = state_.rules(shape.kind);
    const Quantities needs = spoiled_by(shape.needs);
    tasks_ += count;
    kinds_[shape.kind] += count;
    largest_ = largest_.max(needs);
    needs.for_each([&](const ResourceName& name, Quantity amount) {
      sums_[name] += static_cast<double>(amount.milli) * static_cast<double>(count);
    });
    if (!rules.host_ports.empty()) listeners_ += count;
    for (const placement::Neighbours& apart : rules.anti_affinity) {
      for (const std::uint32_t kind : cluster_.rule_index().kinds_of(apart.tasks)) {
        // Among tasks of one kind, the rule counts as the task's own.
        if (--steps_ > 0 && kind != shape.kind) add_conflict(repelled_[kind], apart.per, count);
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

  // The conflicts by anti-affinity, in both directions, and by host ports. Spread is left out.
  [[nodiscard]] Conflicts conflicts_of(std::uint32_t kind) {
    const placement::Rules& rules = state_.rules(kind);
    Conflicts conflicts = repelled_[kind];
    if (!rules.host_ports.empty() && listeners_ > 1) conflicts[""] += listeners_ - 1;
    for (const placement::Neighbours& apart : rules.anti_affinity) {
      add_conflict(conflicts, apart.per, others_in(apart.tasks, kind));
    }
    return conflicts;
  }

  // The slack in the resource that runs out first. It ignores rules other than `tasks_max`.
  [[nodiscard]] Slack slack_of(std::uint32_t shape, std::uint32_t agent) const {
    const ClusterState::Shape& wanted = state_.shapes[shape];
    if (!cluster_.open(agent) || !state_.suits(wanted, agent) || !cluster_.cut(shape, agent)) {
      return {};
    }
    const bool counted_alike = wanted.needs.resources.non_scalars().empty() &&
                               (wanted.needs.cards == 0 || !cluster_.reserves(agent));
    // Sums say nothing about fixed ports or reserved cards: one other task may take these.
    if (!counted_alike) return {1, 0};
    const Resources free = cluster_.usable(agent, state_.tenants[wanted.tenant].role);
    Quantities has = free.quantities();
    const Cards cards = free.cards();
    std::int64_t whole = 0;
    for (std::uint32_t i = 0; i < cards.end(); ++i) whole += cards.get(i) / Cards::kMilliMax;
    has.set(KnownName::Gpus, Quantity::whole(whole));

    const std::int64_t slots = cluster_.slots(agent).value_or(UINT32_MAX);
    Slack least{slots, static_cast<double>(slots) / static_cast<double>(tasks_)};
    spoiled_by(wanted.needs).for_each([&](const ResourceName& name, Quantity need) {
      const std::int64_t slack = has.get(name).milli - need.milli;
      const double all = sums_.at(name);
      if (static_cast<double>(has.get(name).milli) >= all) return;  // It never runs out.
      least.tasks =
          std::min(least.tasks, std::max<std::int64_t>(slack, 0) / largest_.get(name).milli + 1);
      least.volume = std::min(least.volume, std::max(static_cast<double>(slack), 0.0) / all);
    });
    return least;
  }

  // Whether the other tasks cannot use up this slack. They are one fewer than `tasks_`. Their
  // volume is at most 1 for each resource, and the number of tasks counts as one more resource.
  [[nodiscard]] bool outlasts(const Slack& sum) const {
    return steps_ > 0 &&
           (sum.tasks >= tasks_ || sum.volume > static_cast<double>(sums_.size() + 1));
  }

  // The slack that remains if each conflict forbids the place with the most. `slacks` has that of
  // the first agents.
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
    // A task that takes a place cannot fill another one.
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
  // The following fields sum up all tasks that want a place.
  std::int64_t tasks_ = 0;
  std::int64_t listeners_ = 0;  // They have host ports.
  Quantities largest_;
  std::map<ResourceName, double> sums_;
  std::map<std::uint32_t, std::int64_t> kinds_;
  std::map<std::uint32_t, Conflicts> repelled_;  // By kind: the anti-affinity of others against it.
};

// Whether a quota could stop a task, if all of them counted for its role.
bool quotas_can_bind(const Arrangement& cluster, std::span<const std::uint32_t> tasks) {
  const ClusterState& state = cluster.state();
  if (!cluster.books().any() && state.scenario.policy.max_offer.empty()) return false;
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
    const QuotaBooks::Allowance allowed = cluster.books().allowance(state.shapes[shape].tenant);
    return allowed.by_limit.cap(sum) != sum || allowed.by_guarantees.cap(sum) != sum;
  });
}

// Whether more than the known tasks and their agents can decide.
bool has_unknown_rivals(Arrangement& cluster, std::span<const std::uint32_t> tasks) {
  const ClusterState& state = cluster.state();
  if (state.waiting > state.pending.size()) return true;
  const bool limited = quotas_can_bind(cluster, tasks);
  for (std::uint32_t agent = 0; limited && agent < state.agents.size(); ++agent) {
    if (cluster.reserves(agent)) return true;
  }
  return std::ranges::any_of(state.pending, [&](const ClusterState::Task& task) {
    return limited || cluster.finder().outranks_any(task.shape);
  });
}

}  // namespace

bool surely_placed(Arrangement& cluster, std::span<const std::uint32_t> tasks) {
  if (tasks.empty()) return true;
  if (has_unknown_rivals(cluster, tasks)) return false;
  PlaceProof proof(cluster, tasks);
  std::vector<bool> proved(cluster.state().shapes.size());
  return std::ranges::all_of(tasks, [&](std::uint32_t task) {
    const std::uint32_t shape = cluster.shape_of(task);
    if (proved[shape]) return true;
    proved[shape] = cluster.home_of(task) == kNowhere;
    return proof.holds_for(shape, cluster.home_of(task));
  });
}

// A task that a budget still holds on its agent spoils no more than one that has moved.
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
