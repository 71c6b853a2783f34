#include "planning/search/shrinking.hpp"

#include <algorithm>
#include <optional>

#include "planning/search/agent_facts.hpp"
#include "planning/search/likely_selection.hpp"
#include "planning/search/selection_search.hpp"

namespace meseta::planning {

namespace {

constexpr std::size_t kSingleColumnsMax = 48;
constexpr std::size_t kExhaustedDrainsMax = 32;
// The limits on the number of task moves that are spent on testing the loss of failure domains
// between the steps of a plan. The first applies to each attempt of the search, and the second to
// the final plan.
constexpr std::size_t kEarlyStepCheckMoves = 2'000;
constexpr std::size_t kFinalStepCheckMoves = 600'000;

std::vector<std::uint32_t> tasks_to_move(const Arrangement& cluster, std::uint32_t agent) {
  std::vector<std::uint32_t> tasks;
  for (const std::uint32_t task : cluster.tasks_on(agent)) {
    if (!cluster.rules_of(task).every_agent) tasks.push_back(task);
  }
  return tasks;
}

// Returns a message which says that the task's disruption budget forbids its eviction. The task
// must have exactly one budget.
std::string forbidden_eviction(const Arrangement& cluster, std::uint32_t task) {
  const PlanBudget& budget = cluster.budgets()[cluster.budgets_of(task).front()];
  return (budget.is_at_least ? "the at_least setting of " : "the budget ") + budget.name +
         " forbids the eviction of " + task_label(cluster.state(), task);
}

// Returns the reason why no plan can remove the agent, or nullopt if there is no such reason.
std::optional<Shrinking::KeptAgent> reason_to_keep(const Arrangement& cluster,
                                                   const EligibleAgents& reach,
                                                   std::uint32_t agent) {
  using Stay = Shrinking::KeptAgent;
  const ClusterState& state = cluster.state();
  if (is_control_plane(state.scenario.cluster[state.agents[agent].of_class])) {
    return Stay{agent, "control-plane", "it is part of the control plane"};
  }
  if (!state.agents[agent].up) return Stay{agent, "down", "it is down, and its tasks are unknown"};
  if (const std::string mark =
          autoscaler_mark(state.scenario.cluster[state.agents[agent].of_class]);
      !mark.empty())
    return Stay{agent, "marked", "it is marked with " + mark};
  if (const auto held = held_by_at_least(cluster, {&agent, 1}); !held.empty())
    return Stay{agent, "budget", forbidden_eviction(cluster, held.front())};
  for (const std::uint32_t task : tasks_to_move(cluster, agent)) {
    const std::string name = task_label(state, task);
    const placement::Rules& rules = cluster.rules_of(task);
    if (!rules.replaced) {
      std::string text = "nothing would restart " + name;
      if (!rules.why_not_replaced.empty()) text += ": " + rules.why_not_replaced;
      return Stay{agent, "not-replaced", std::move(text)};
    }
    if (!rules.keeps_agent.empty())
      return Stay{agent, "marked", name + " is marked with " + rules.keeps_agent};
    const auto budgets = cluster.budgets_of(task);
    if (budgets.size() > 1)
      return Stay{agent, "budget",
                  name + " is covered by several budgets, so it cannot be evicted"};
    if (!budgets.empty() && cluster.budget_left(budgets[0]) <= 0) {
      return Stay{agent, "budget", forbidden_eviction(cluster, task)};
    }
    if (std::ranges::all_of(reach.agents_of(cluster.shape_of(task)),
                            [&](std::uint32_t other) { return other == agent; })) {
      return Stay{agent, "pinned", "no other agent is suitable for " + name};
    }
  }
  return std::nullopt;
}

ClusterState with_headroom(ClusterState state, std::uint64_t per_million) {
  const auto part = [&](Quantity all) {
    return Quantity{
        static_cast<std::int64_t>((Int128{all.milli} * per_million + 999'999) / 1'000'000)};
  };
  for (ClusterState::Host& host : state.agents) {
    for (const KnownName name : {KnownName::Cpus, KnownName::Mem}) {
      const std::int64_t left = host.free.total(name).milli - part(host.total.total(name)).milli;
      host.free = host.free.shrink_to(name, {std::max<std::int64_t>(left, 0)});
    }
  }
  return state;
}

// DrainTests provides the quick test and the thorough test that SelectionSearch applies to a
// selection of agents. A test that passes writes its steps into the plan.
class DrainTests {
 public:
  DrainTests(const SearchInput& input, Shrinking& plan)
      : input_(input), cluster_(input.cluster), plan_(plan) {
    const ClusterState& state = cluster_.state();
    order_matters_ = cluster_.quota_ledger().any() ||
                     std::ranges::any_of(state.tasks, [&](const ClusterState::Task& task) {
                       return depends_on_other_agents(state.rules(state.shapes[task.shape].kind));
                     });
  }

  void set_final_check_effort(std::uint32_t percent) {
    check_moves_ = kFinalStepCheckMoves / 100 * percent;
  }

  void quick_test(PackingAttempt& attempt) {
    const std::vector<std::uint32_t> leaving = cordon_others(attempt.chosen());
    // Failures must be tested between the steps only if quotas or rules involve other agents.
    // Otherwise a placement that works after the last step also works after each earlier step.
    const std::size_t between =
        order_matters_ && !input_.survival.domains.empty() && !leaving.empty() ? leaving.size() - 1
                                                                               : 0;
    const std::size_t checks =
        std::min(between, check_moves_ / (1 + cluster_.state().tasks.size()));
    std::vector<Shrinking::Step> steps;
    for (std::size_t i = 0; i < leaving.size() && !attempt.ended(); ++i) {
      steps.push_back({leaving[i], take_step(attempt, leaving[i])});
      const bool due =
          i < between && (i + 1) * (checks + 1) / (between + 1) > i * (checks + 1) / (between + 1);
      if (due && attempt.is_ok() && !attempt.try_losses() && attempt.wanted().empty())
        attempt.want(leaving[i]);
    }
    if (!leaving.empty()) attempt.try_losses();
    if (!attempt.is_ok()) return;
    plan_.steps = std::move(steps);
    plan_.unchecked_steps = between - checks;
  }

  bool thorough_test(const Selection& chosen, ExhaustiveSearch::Proof& proof) {
    const std::vector<std::uint32_t> leaving = cordon_others(chosen);
    if (!held_by_at_least(cluster_, leaving).empty()) return false;
    std::size_t tasks = 0;
    for (const std::uint32_t agent : leaving) tasks += tasks_to_move(cluster_, agent).size();
    if (leaving.size() > kExhaustedDrainsMax || tasks > ExhaustiveSearch::kTasksMax) {
      proof.incomplete = true;
      return false;
    }
    ExhaustiveSearch all(cluster_, input_.survival.exempt, proof);
    if (!drain_exhaustively(leaving, all, proof)) return false;
    plan_.unchecked_steps = 0;
    return true;
  }

 private:
  // Cordons the optional agents that are not chosen, and returns them in the order of their drains.
  // The fullest agents are drained first, while the remaining agents still have large blocks of
  // free capacity.
  std::vector<std::uint32_t> cordon_others(const Selection& chosen) {
    std::vector<std::uint32_t> leaving = input_.candidates.optional;
    std::erase_if(leaving, [&](std::uint32_t agent) { return chosen[agent]; });
    for (const std::uint32_t agent : leaving) cluster_.cordon(agent);
    return leaving;
  }

  std::vector<Move> take_step(PackingAttempt& attempt, std::uint32_t agent) {
    const Arrangement::Mark mark = cluster_.mark();
    const std::vector<std::uint32_t> tasks = tasks_to_move(cluster_, agent);
    if (const auto held = held_by_at_least(cluster_, {&agent, 1}); !held.empty()) {
      attempt.fail(forbidden_eviction(cluster_, held.front()));
    } else if (Moves moves = attempt.pack(tasks); moves.unplaced == 0) {
      cluster_.remove(agent);
      return std::move(moves.all);
    } else {
      attempt.fail(unplaced_tasks(moves).front());
    }
    cluster_.roll_back(mark);
    // The agent cannot be drained. Put it back into service with its tasks, so that later steps can
    // use its free capacity.
    attempt.want(agent);
    cluster_.remove(agent);
    cluster_.add(agent);
    if (!std::ranges::all_of(tasks,
                             [&](std::uint32_t task) { return cluster_.put(task, agent); })) {
      cluster_.roll_back(mark);
    }
    return {};
  }

  bool drain_exhaustively(const std::vector<std::uint32_t>& leaving, ExhaustiveSearch& all,
                          ExhaustiveSearch::Proof& proof) {
    if (leaving.empty()) plan_.steps.clear();
    for (const std::uint32_t agent : leaving) {
      std::vector<std::uint32_t> rest = leaving;
      std::erase(rest, agent);
      const auto go_on = [&](const std::vector<Move>& moves) {
        cluster_.remove(agent);
        proof.effort.spend(10 * leaving.size());
        if (!input_.survival.survives_all_losses(cluster_, proof) ||
            !drain_exhaustively(rest, all, proof))
          return false;
        plan_.steps.insert(plan_.steps.begin(), {agent, moves});
        return true;
      };
      if (all.place(tasks_to_move(cluster_, agent), agent, go_on)) return true;
      if (!order_matters_) break;
    }
    return leaving.empty();
  }

  SearchInput input_;
  Arrangement& cluster_;
  Shrinking& plan_;
  bool order_matters_;
  std::size_t check_moves_ = kEarlyStepCheckMoves;
};

Candidates::Options shrink_choice(const Arrangement& cluster, const EligibleAgents& reach,
                                  const Selection& kept, Shrinking& plan) {
  const ClusterState& state = cluster.state();
  Candidates::Options choice{.fixed = Selection(state.agents.size())};
  for (std::uint32_t agent = 0; agent < state.agents.size(); ++agent) {
    auto stay = reason_to_keep(cluster, reach, agent);
    if (kept[agent]) stay = Shrinking::KeptAgent{agent, "kept", "it is listed in --keep"};
    choice.fixed[agent] = stay.has_value();
    stay ? plan.kept_agents.push_back(*std::move(stay)) : choice.optional.push_back(agent);
  }
  std::ranges::stable_sort(choice.optional, std::greater<>(), [&](std::uint32_t agent) {
    return fullness_of(state.agents[agent].total, state.agents[agent].free.scalars());
  });
  plan.by_price =
      !choice.optional.empty() && std::ranges::all_of(choice.optional, [&](std::uint32_t agent) {
        return state.scenario.cluster[state.agents[agent].of_class].price.has_value();
      });
  for (const AgentClass& agents : state.scenario.cluster)
    choice.prices.push_back(plan.by_price ? agents.price.value_or(0) : 1);
  choice.column_per_agent = choice.optional.size() <= kSingleColumnsMax;
  return choice;
}

void search_steps(Arrangement& cluster, const EligibleAgents& reach,
                  const DomainLossCheck& survival, const Shrinking::Options& options,
                  Shrinking& plan) {
  const Candidates::Options choice = shrink_choice(cluster, reach, options.kept, plan);
  const Candidates candidates(cluster, reach, survival, choice);
  const SearchInput input{cluster, reach, survival, candidates};
  DrainTests tests(input, plan);
  // With kube-scheduler, a rough search is enough. kube-scheduler cannot achieve a tight packing,
  // so the extra agents that a long search removes would have to be kept anyway.
  SelectionSearch search(input,
                         {.quick_test = std::bind_front(&DrainTests::quick_test, &tests),
                          .thorough_test = std::bind_front(&DrainTests::thorough_test, &tests),
                          .equal_agents = choice.column_per_agent,
                          .effort_percent = options.effort_percent,
                          .is_rough = options.seeds.has_value()});
  search.run();
  tests.set_final_check_effort(options.effort_percent);
  if (plan.unchecked_steps > 0 && !options.seeds) search.confirm();
  plan.gap = search.price() - search.bound();
  const std::vector<SelectionSearch::Reason> reasons = search.reasons();
  for (const std::uint32_t agent : choice.optional) {
    if (!(*search.best())[agent]) continue;
    if (const Supply* const lack = reasons[agent].short_supply) {
      plan.kept_agents.push_back(
          {agent, "room", "the other agents do not have enough " + lack->what});
    } else if (!reasons[agent].failure.empty()) {
      plan.kept_agents.push_back({agent, "no-place", reasons[agent].failure});
    } else {
      plan.kept_agents.push_back(
          {agent, "not-tried",
           "the plan relies on its capacity; the search ended before trying to remove it"});
    }
  }
  std::ranges::sort(plan.kept_agents, {}, &Shrinking::KeptAgent::agent);
}

// Applies the plan's steps to the cluster, which also checks that every move is valid.
void apply_steps(Arrangement& cluster, Shrinking& plan) {
  for (const Shrinking::Step& step : plan.steps) cluster.cordon(step.agent);
  for (const Shrinking::Step& step : plan.steps) {
    for (std::uint32_t i = 0; i < step.moves.size(); ++i) {
      for (const Move& move : std::span(step.moves).subspan(i)) {
        if (move.evicted_before == i) cluster.evict(move.task);
      }
      CHECK(cluster.put(step.moves[i].task, step.moves[i].to));
    }
    cluster.remove(step.agent);
  }
}

// Changes the plan to keep the agents that kube-scheduler needs in addition to those that the best
// packing needs, and applies the remaining steps to the cluster.
void keep_agents_for_scheduler(Arrangement& cluster, const EligibleAgents& reach,
                               const DomainLossCheck& survival, const Shrinking::Options& options,
                               Shrinking& plan) {
  const ClusterState& state = cluster.state();
  const auto price_of = [&](std::uint32_t agent) {
    return plan.by_price ? *state.scenario.cluster[state.agents[agent].of_class].price : 1;
  };
  for (const Shrinking::Step& step : plan.steps) plan.packed.push_back(step.agent);
  LikelySelection::Options how{.start = Selection(state.agents.size(), true),
                               .leaving = plan.packed,
                               .reserve = plan.packed,
                               .seeds = *options.seeds,
                               .effort_percent = options.effort_percent,
                               .shrinks = true};
  for (const std::uint32_t agent : plan.packed) how.start[agent] = false;
  std::ranges::stable_sort(how.reserve, {}, price_of);
  LikelySelection found = LikelySelection::of(cluster, reach, survival, how);
  CHECK(found.chosen.has_value());
  plan.steps = std::move(found.steps);
  plan.seeds = found.seeds;
  plan.unplaced_today = found.unplaced_today;
  plan.unchecked_steps = survival.domains.empty() || plan.steps.empty() ? 0 : plan.steps.size() - 1;
  // The reasons `room` and `no-place` were found for the best packing. They may not be true for a
  // plan that keeps more agents, so qualify their texts.
  for (Shrinking::KeptAgent& stay : plan.kept_agents) {
    if (!found.reasons.empty() && (stay.reason == "room" || stay.reason == "no-place"))
      stay.text.insert(0, "once all nodes that the best packing frees are removed, ");
  }
  for (auto& [agent, reason] : found.reasons) {
    plan.gap += price_of(agent);
    plan.kept_agents.push_back({agent, "scheduler", std::move(reason)});
  }
  std::ranges::sort(plan.kept_agents, {}, &Shrinking::KeptAgent::agent);
}

}  // namespace

Shrinking Shrinking::of(const ClusterState& state, const Options& options) {
  Shrinking plan;
  std::optional<ClusterState> narrower;
  std::optional<Arrangement> cluster(std::in_place, state);
  const EligibleAgents reach(*cluster);
  DomainLossCheck survival(state, options.domains);
  plan.exposed = survival.exempt_unplaceable(*cluster, reach, false);
  if (options.headroom_per_million > 0) {
    cluster.emplace(narrower.emplace(with_headroom(state, options.headroom_per_million)));
  }
  search_steps(*cluster, reach, survival, options, plan);
  if (options.seeds) {
    keep_agents_for_scheduler(*cluster, reach, survival, options, plan);
  } else {
    apply_steps(*cluster, plan);
  }
  plan.held_back = survival.held_back(*cluster);
  return plan;
}

}  // namespace meseta::planning
