#include "planning/moves/moves.hpp"

#include <algorithm>
#include <deque>
#include <tuple>
#include <unordered_set>
#include <utility>

#include "engine/base/choices.hpp"
#include "planning/moves/agent_finder.hpp"
#include "planning/moves/kube_scheduler.hpp"
#include "planning/moves/victim_choice.hpp"

namespace meseta::planning {

namespace {

constexpr Site kMixedOrder{"plan.mixed_order"};
constexpr Site kOtherAgent{"plan.other_agent"};
// The number of attempts that only vary the order of the tasks. Attempt 0 orders them by size, and
// attempt 1 shuffles the small tasks. Later attempts also choose different agents.
constexpr std::uint32_t kPlainAttempts = 2;
constexpr std::uint32_t kAttemptsMax = 16;
// All attempts are made only if the number of tasks times the number of agents is within a limit.
// The first limit is for a final answer, and the second is for one step in a longer search.
constexpr std::size_t kThoroughAnswerMax = 200'000;
constexpr std::size_t kThoroughStepMax = 500;
constexpr std::size_t kVictimAgentsMax = 100;

struct Attempt {
  std::uint32_t number = 0;
  bool thorough = false;
  // The shapes to place first, because the previous attempt could not place them without victims.
  std::unordered_set<std::uint32_t> first = {};
};

// Makes one attempt to place a group of tasks.
class Mover {
 public:
  Mover(Arrangement& cluster, const MoveOptions& options, const Attempt& attempt)
      : cluster_(cluster),
        options_(options),
        attempt_(attempt),
        choice_(cluster, attempt.thorough ? kVictimAgentsMax : 1, options.scheduler) {}

  // Places the tasks. A task that still has an agent is first evicted, as soon as its budgets allow
  // that.
  Moves run(std::span<const std::uint32_t> tasks) && {
    cluster_.finder().reset_searches();
    std::vector<Waiting> all;
    all.reserve(tasks.size());
    moves_.all.reserve(tasks.size());
    for (const std::uint32_t task : tasks) all.push_back(waiting(task));
    std::sort(all.begin(), all.end());
    for (const Waiting& one : all) begin(one);
    while (!ready_.empty()) {
      place_ready();
      if (ready_.empty() && std::exchange(progress_, false)) retry();
    }
    for (const Waiting& one : stuck_) abandon(one, {});
    for (const auto& [budget, held] : held_) {
      for (const Waiting& one : held) abandon(one, "budget");
    }
    return std::move(moves_);
  }

 private:
  struct Waiting {
    std::int64_t urgency;
    std::uint64_t key;
    std::uint32_t task;
    std::uint32_t evicted_before = kNowhere;
    bool preempted = false;

    bool operator<(const Waiting& other) const {
      return std::tie(urgency, key, task) < std::tie(other.urgency, other.key, other.task);
    }
  };

  [[nodiscard]] std::uint32_t next_move() const {
    return static_cast<std::uint32_t>(moves_.all.size());
  }

  [[nodiscard]] Waiting waiting(std::uint32_t task) const {
    const std::uint32_t shape = cluster_.shape_of(task);
    const std::uint32_t evicted_before =
        cluster_.origin_of(task) == kNowhere ? kNowhere : next_move();
    if (options_.scheduler != nullptr) {
      const bool in_turn = options_.scheduler->outpaces_controllers();
      return {in_turn ? 0 : -std::int64_t{cluster_.state().shapes[shape].priority},
              options_.scheduler->queue_position(task), task, evicted_before};
    }
    const AgentFinder::Traits& traits = cluster_.finder().traits(shape);
    const bool mixed = attempt_.number % 2 == 1 && (attempt_.number > 1 || !traits.difficult);
    const std::int64_t priority = options_.preempt ? cluster_.state().shapes[shape].priority : 0;
    return {.urgency = -2 * priority - (attempt_.first.contains(shape) ? 1 : 0),
            .key = mixed ? Choices(0).choose(kMixedOrder, task, attempt_.number / 2) | (1ULL << 63U)
                         : traits.rank,
            .task = task,
            .evicted_before = evicted_before};
  }

  void begin(Waiting one) {
    const auto budgets = cluster_.budgets_of(one.task);
    const bool runs = cluster_.agent_of(one.task) != kNowhere;
    const bool has_run = runs || cluster_.origin_of(one.task) != kNowhere;
    if (has_run && (one.preempted || !options_.by_hand) && !cluster_.rules_of(one.task).replaced) {
      abandon(one, "not-replaced");
    } else if (!runs) {
      ready_.push_back(one);
    } else if (budgets.size() > 1) {
      abandon(one, "budgets");
    } else if (!budgets.empty() && cluster_.budget_left(budgets[0]) <= 0) {
      held_[budgets[0]].push_back(one);
    } else {
      cluster_.evict(one.task);
      one.evicted_before = next_move();
      ready_.push_back(one);
    }
  }

  // Tries once to place each ready task. Afterwards, `ready_` holds the new victims and the tasks
  // that a budget has released.
  void place_ready() {
    std::vector<Waiting> turn = std::exchange(ready_, {});
    if (!std::is_sorted(turn.begin(), turn.end())) std::sort(turn.begin(), turn.end());
    std::unordered_set<std::uint32_t> failed;
    for (const Waiting& one : turn) {
      const std::uint32_t shape = cluster_.shape_of(one.task);
      if (!failed.contains(shape) && try_place(one)) continue;
      if (!cluster_.has_rules()) {
        abandon(one, options_.explain ? reason_of(cluster_, shape, {}) : "");
        continue;
      }
      if (cluster_.home_of(one.task) == kNowhere) failed.insert(shape);
      stuck_.push_back(one);
    }
  }

  void retry() {
    const bool all = std::exchange(evicted_, false);
    std::erase_if(stuck_, [&](const Waiting& one) {
      if (!all && !cluster_.finder().traits(cluster_.shape_of(one.task)).may_unblock) return false;
      ready_.push_back(one);
      return true;
    });
  }

  // Returns an agent that admits the task, or kNowhere. Later attempts do not take the finder's
  // choice. They search from the emptiest agent, which leaves free capacity next to the task, or
  // from a random agent.
  [[nodiscard]] std::uint32_t agent_for(std::uint32_t task) {
    const std::uint32_t shape = cluster_.shape_of(task);
    const std::uint32_t home = cluster_.home_of(task);
    if (home != kNowhere) return cluster_.admits(shape, home) ? home : kNowhere;
    if (options_.scheduler != nullptr) return options_.scheduler->choose(task);
    const std::uint32_t found = cluster_.find(shape);
    if (found == kNowhere || attempt_.number <= kPlainAttempts) return found;
    const std::vector<std::uint32_t>& agents = cluster_.finder().agents();
    std::size_t position =
        attempt_.number <= 2 * kPlainAttempts
            ? 0
            : Choices(0).below(agents.size(), kOtherAgent, task, attempt_.number);
    for (;;) {
      position = (position == 0 ? agents.size() : position) - 1;
      if (cluster_.admits(shape, agents[position])) return agents[position];
    }
  }

  bool try_place(const Waiting& one) {
    VictimChoice::Victims target{agent_for(one.task), {}};
    if (target.agent == kNowhere && options_.preempt) {
      target = choice_.make_room(cluster_.shape_of(one.task), cluster_.home_of(one.task));
    }
    if (target.agent == kNowhere) return false;
    const std::uint32_t index = next_move();
    moves_.all.push_back({one.task,
                          cluster_.origin_of(one.task),
                          target.agent,
                          one.evicted_before,
                          {},
                          one.preempted,
                          target.tasks});
    cluster_.put_admitted(one.task, target.agent);
    progress_ = progress_ || !stuck_.empty();
    for (const std::uint32_t task : target.tasks) {
      Waiting victim = waiting(task);
      victim.evicted_before = index;
      victim.preempted = evicted_ = true;
      ++moves_.victims;
      begin(victim);
    }
    for (const std::uint32_t budget : cluster_.budgets_of(one.task)) release(budget);
    return true;
  }

  void release(std::uint32_t budget) {
    const auto held = held_.find(budget);
    if (held == held_.end() || held->second.empty() || cluster_.budget_left(budget) <= 0) return;
    begin(held->second.front());
    held->second.pop_front();
    evicted_ = true;
  }

  void abandon(const Waiting& one, std::string_view why) {
    const std::uint32_t from = std::min(cluster_.agent_of(one.task), cluster_.origin_of(one.task));
    moves_.all.push_back({one.task, from, kNowhere, one.evicted_before, why, one.preempted});
    ++moves_.unplaced;
  }

  Arrangement& cluster_;
  const MoveOptions& options_;
  const Attempt& attempt_;
  VictimChoice choice_;
  Moves moves_;
  std::vector<Waiting> ready_;
  std::vector<Waiting> stuck_;
  // For each budget, the tasks that wait until the budget allows their eviction.
  std::map<std::uint32_t, std::deque<Waiting>> held_;
  // `progress_` and `evicted_` are true if a task has been placed or evicted, respectively, since
  // the stuck tasks were last tried.
  bool progress_ = false;
  bool evicted_ = false;
};

// Returns true if another attempt may give a better result. Unless `thorough` is true, the next
// attempt only shuffles the small tasks, which cannot help a large task.
bool worth_another_attempt(Arrangement& cluster, const Moves& moves, const MoveOptions& options,
                           bool thorough) {
  if (moves.unplaced <= options.unplaced_max) return thorough && moves.victims > 0;
  std::uint64_t small = 0;
  std::uint64_t stranded = 0;
  for (const Move& move : moves.all) {
    if (move.to != kNowhere || cluster.agent_of(move.task) != kNowhere) continue;
    ++stranded;
    if (!cluster.finder().traits(cluster.shape_of(move.task)).difficult) ++small;
  }
  if (thorough) return stranded > 0;
  return small > 0 && (!cluster.has_rules() || moves.unplaced - small <= options.unplaced_max);
}

void explain_moves(Arrangement& cluster, Moves& moves) {
  UnfitCounter counter(cluster);
  for (Move& move : moves.all) {
    if (move.to != kNowhere || !move.why.empty()) continue;
    const std::uint32_t shape = cluster.shape_of(move.task);
    if (const std::uint32_t home = cluster.home_of(move.task); home != kNowhere) {
      move.why = reason_of(cluster, shape, count_unfit(cluster, shape, home));
      continue;
    }
    const auto [found, added] = moves.unfit_reasons.try_emplace(shape);
    if (added) found->second = counter.count(shape);
    move.why = reason_of(cluster, shape, found->second);
  }
}

Moves best_moves(Arrangement& cluster, std::span<const std::uint32_t> tasks, MoveOptions options) {
  options.preempt = options.preempt && cluster.state().scenario.policy.preemption.enabled;
  const std::size_t work = tasks.size() * cluster.state().agents.size();
  if (options.scheduler != nullptr) {
    const Attempt only{.thorough = work <= kThoroughAnswerMax};
    Moves moves = Mover(cluster, options, only).run(tasks);
    if (options.explain) explain_moves(cluster, moves);
    return moves;
  }
  const bool thorough =
      cluster.has_rules() && work <= (options.explain ? kThoroughAnswerMax : kThoroughStepMax);
  const Arrangement::Mark start = cluster.mark();
  const auto make = [&](const Attempt& attempt) {
    cluster.roll_back(start);
    return Mover(cluster, options, attempt).run(tasks);
  };
  Attempt latest{.thorough = thorough};
  Attempt best = latest;
  Moves moves = make(latest);
  std::pair least(moves.unplaced, moves.victims);
  while (latest.number + 1 < (thorough ? kAttemptsMax : kPlainAttempts) &&
         worth_another_attempt(cluster, moves, options, thorough)) {
    latest = {latest.number + 1, thorough};
    for (const Move& move : moves.all) {
      if (latest.number < kPlainAttempts || (move.to != kNowhere && move.victims.empty())) continue;
      latest.first.insert(cluster.shape_of(move.task));
    }
    moves = make(latest);
    const std::pair harm(moves.unplaced, moves.victims);
    if (harm > least || (harm == least && thorough)) continue;
    least = harm;
    best = latest;
  }
  // Also try without preemption. That ignores the order of priorities, and all tasks may then fit
  // without any victim.
  const bool peace_tried = options.explain && least.second > 0;
  if (peace_tried) {
    cluster.roll_back(start);
    MoveOptions peaceful = options;
    peaceful.preempt = false;
    peaceful.explain = thorough;
    moves = best_moves(cluster, tasks, peaceful);
    if (moves.unplaced == 0) return moves;
  }
  if (peace_tried || best.number != latest.number) moves = make(best);
  if (options.explain) explain_moves(cluster, moves);
  return moves;
}

}  // namespace

Moves place(Arrangement& cluster, std::span<const std::uint32_t> tasks,
            const MoveOptions& options) {
  return best_moves(cluster, tasks, options);
}

std::vector<std::uint32_t> held_by_at_least(const Arrangement& cluster,
                                            std::span<const std::uint32_t> agents) {
  std::vector<std::uint32_t> held;
  if (!cluster.has_at_least()) return held;
  std::map<std::uint32_t, std::int64_t> ended;  // The number of ended tasks, keyed by budget.
  for (const std::uint32_t agent : agents) {
    for (const std::uint32_t task : cluster.tasks_on(agent)) {
      const std::uint32_t budget = cluster.at_least_budget(task);
      if (budget == kNowhere || !cluster.rules_of(task).every_agent) continue;
      if (++ended[budget] > cluster.budget_left(budget)) held.push_back(task);
    }
  }
  return held;
}

Moves drain(Arrangement& cluster, std::span<const std::uint32_t> agents,
            const MoveOptions& options) {
  std::vector<std::uint32_t> tasks;
  for (const std::uint32_t agent : agents) {
    cluster.cordon(agent);
    tasks.insert(tasks.end(), cluster.tasks_on(agent).begin(), cluster.tasks_on(agent).end());
  }
  const std::size_t ended =
      std::erase_if(tasks, [&](std::uint32_t task) { return cluster.rules_of(task).every_agent; });
  Moves moves = best_moves(cluster, tasks, options);
  const std::vector<std::uint32_t> held = held_by_at_least(cluster, agents);
  for (const std::uint32_t task : held)
    moves.all.push_back({.task = task, .from = cluster.agent_of(task), .why = "budget"});
  moves.unplaced += held.size();
  moves.ended = ended - held.size();
  return moves;
}

Moves lose(Arrangement& cluster, std::span<const std::uint32_t> agents, const MoveOptions& options,
           std::span<const std::uint32_t> more) {
  std::vector<std::uint32_t> tasks;
  for (const std::uint32_t agent : agents) {
    tasks.insert(tasks.end(), cluster.tasks_on(agent).begin(), cluster.tasks_on(agent).end());
    options.gone ? cluster.remove(agent) : cluster.clear(agent);
  }
  const std::size_t ended = std::erase_if(tasks, [&](std::uint32_t task) {
    const placement::Rules& rules = cluster.rules_of(task);
    return rules.every_agent || (!rules.replaced && !options.by_hand);
  });
  tasks.insert(tasks.end(), more.begin(), more.end());
  Moves moves = best_moves(cluster, tasks, options);
  moves.ended = ended;
  return moves;
}

std::uint64_t place_waiting(Arrangement& cluster) {
  std::vector<std::uint32_t> tasks;
  for (const ClusterState::Task& task : cluster.state().pending) {
    const std::uint32_t created = cluster.new_task(task.shape, task.home);
    // Skip a task with `every_agent` that has no home, because a recorded cluster does not say
    // which agent such a task waits for.
    if (!cluster.rules_of(created).every_agent || task.home != kNowhere) tasks.push_back(created);
  }
  place(cluster, tasks, {.preempt = true, .unplaced_max = UINT64_MAX});
  return static_cast<std::uint64_t>(std::ranges::count_if(
      tasks, [&](std::uint32_t task) { return cluster.agent_of(task) != kNowhere; }));
}

std::vector<std::uint32_t> unplaced_tasks(const Moves& moves) {
  std::vector<std::uint32_t> tasks;
  for (const Move& move : moves.all) {
    if (move.to == kNowhere) tasks.push_back(move.task);
  }
  return tasks;
}

std::vector<UnfitCount> unfit_reasons_of(const Arrangement& cluster, const Moves& moves,
                                         const Move& move) {
  const std::string why(move.why);
  if (move.to != kNowhere) return {};
  if (why == "not-replaced") {
    const std::string& cause = cluster.rules_of(move.task).why_not_replaced;
    return {{why, "nothing would restart it" + (cause.empty() ? "" : ": " + cause)}};
  }
  const auto budget = [&](std::size_t i) -> const PlanBudget& {
    return cluster.budgets()[cluster.budgets_of(move.task)[i]];
  };
  if (why == "budgets") {
    return {{why, "it is covered by two budgets, " + budget(0).name + " and " + budget(1).name}};
  }
  if (why == "budget" && budget(0).is_at_least)
    return {
        {why, "the at_least setting of " + budget(0).name + " allows no more instances to stop"}};
  if (why == "budget") {
    return {{why, "the budget " + budget(0).name +
                      (budget(0).away_max == 0 ? " allows no eviction"
                                               : " is used up by tasks that cannot be placed")}};
  }
  const std::uint32_t shape = cluster.shape_of(move.task);
  const auto found = moves.unfit_reasons.find(shape);
  const std::uint32_t home = cluster.home_of(move.task);
  return found != moves.unfit_reasons.end() && home == kNowhere ? found->second
                                                                : count_unfit(cluster, shape, home);
}

}  // namespace meseta::planning
