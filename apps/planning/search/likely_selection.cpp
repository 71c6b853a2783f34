#include "planning/search/likely_selection.hpp"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include "planning/search/agent_pools.hpp"

namespace meseta::planning {

namespace {

// After this much work, the search stops trying to minimize the selection. It then adds agents in
// larger steps until any selection works.
constexpr std::uint64_t kLikelySearchWork = 8 * SchedulerSeeds::kWork;
// The number of rounds in which the search adds only the agents that seem necessary. After that, it
// doubles the minimum number of added agents in each round.
constexpr std::size_t kCarefulRounds = 8;

// Returns the number of seeds to test. A small cluster gets up to 1,000 seeds, so that rare orders
// of tasks are covered too, because users act on the plan.
std::uint64_t seeds_of_plan(const SchedulerSeeds& seeds, std::uint64_t work_of_one) {
  constexpr std::uint64_t kPlanSeedsMax = 1000;
  const std::uint64_t cheap =
      std::min(SchedulerSeeds::kWork / 4 / (work_of_one + 1), kPlanSeedsMax);
  return seeds.count.value_or(std::max(seeds.count_for(work_of_one), cheap));
}

struct StrandedTask {
  std::uint32_t task = 0;
  // The index of the failure domain whose loss left the task unplaced, or kNowhere if no domain was
  // lost.
  std::uint32_t lost = kNowhere;
};

// SchedulerTrial simulates what kube-scheduler does with one selection of agents and one seed.
class SchedulerTrial {
 public:
  SchedulerTrial(Arrangement& cluster, const EligibleAgents& reach, const DomainLossCheck& survival,
                 const LikelySelection::Options& options)
      : cluster_(cluster), survival_(survival), options_(options), scheduler_(cluster) {
    if (options.shrinks) pools_.emplace(cluster, reach);
  }

  [[nodiscard]] std::uint64_t work() const { return scheduler_.work(); }

  [[nodiscard]] bool shares_pool(std::uint32_t agent, std::uint32_t task) const {
    return !pools_ || pools_->of_agent[agent] == pool_of(task);
  }

  // Changes the cluster to have only the `chosen` agents, places the displaced and new tasks, and
  // records the moves in `selection`. Returns the tasks that could not be placed.
  std::vector<StrandedTask> change(const Selection& chosen, std::uint64_t seed,
                                   LikelySelection& selection) {
    const ClusterState& state = cluster_.state();
    scheduler_.use_seed(seed);
    for (std::uint32_t agent = 0; agent < chosen.size(); ++agent) {
      if (!chosen[agent]) cluster_.cordon(agent);
      if (chosen[agent] && state.agents[agent].spare) cluster_.add(agent);
    }
    std::vector<StrandedTask> stranded;
    const auto noted = [&](Moves moves) {
      for (const std::uint32_t task : unplaced_tasks(moves)) stranded.push_back({task});
      return std::move(moves.all);
    };
    const MoveOptions how{.gone = true, .by_hand = true, .scheduler = &scheduler_};
    for (const std::uint32_t agent : options_.leaving) {
      if (chosen[agent]) continue;
      const std::span one(&agent, 1);
      selection.steps.push_back(
          {agent, noted(options_.shrinks ? drain(cluster_, one, how) : lose(cluster_, one, how))});
      cluster_.remove(agent);
    }
    std::vector<std::uint32_t> fresh;
    for (std::uint32_t task = 0; task < state.tasks.size(); ++task) {
      const std::uint32_t home = state.tasks[task].home;
      if (state.tasks[task].agent != kNowhere) continue;
      if (home == kNowhere ? !cluster_.rules_of(task).every_agent : chosen[home])
        fresh.push_back(task);
    }
    selection.placed = noted(place(cluster_, fresh, how));
    return stranded;
  }

  // Simulates the change to the `chosen` agents and then the loss of each failure domain, and
  // returns the tasks that could not be placed. The cluster is restored afterwards.
  std::vector<StrandedTask> run(const Selection& chosen, std::uint64_t seed,
                                std::uint64_t& left_today) {
    LikelySelection unused;
    std::vector<StrandedTask> stranded = change(chosen, seed, unused);
    std::map<std::uint32_t, TasksByPool> left;
    for (std::uint32_t domain = 0; domain < survival_.domains.size(); ++domain) {
      if (auto tasks = unplaced_after_loss(domain); !tasks.empty()) left[domain] = std::move(tasks);
    }
    cluster_.roll_back(0);
    const std::vector<bool> reduced = pools_ ? pools_->reduced_by(chosen) : std::vector{true};
    for (const auto& [domain, by_pool] : left) {
      const auto [today, added] = today_.try_emplace({seed, domain});
      if (added && options_.shrinks) today->second = unplaced_after_loss(domain);
      for (const auto& [pool, tasks] : by_pool) {
        std::vector<std::uint32_t>& known = today->second[pool];
        // A pool that keeps all its agents is the same as today, so this result is just another
        // possible outcome for today's cluster.
        if (!reduced[pool] && tasks.size() > known.size()) known = tasks;
        for (std::size_t i = known.size(); i < tasks.size(); ++i)
          stranded.push_back({tasks[i], domain});
      }
      std::uint64_t all_today = 0;
      for (const auto& [pool, tasks] : today->second) all_today += tasks.size();
      left_today = std::max(left_today, all_today);
    }
    return stranded;
  }

 private:
  using TasksByPool = std::map<std::uint32_t, std::vector<std::uint32_t>>;

  [[nodiscard]] std::uint32_t pool_of(std::uint32_t task) const {
    const std::uint32_t agent = cluster_.state().tasks[task].agent;
    return pools_ && agent != kNowhere ? pools_->of_agent[agent] : 0;
  }

  // Simulates the loss of a failure domain, and returns the unplaced tasks of each pool. Tasks in
  // DomainLossCheck::exempt compete for capacity like all others. So for each excused task in a
  // pool, any one task of that pool may stay unplaced without being returned.
  TasksByPool unplaced_after_loss(std::uint32_t domain) {
    const Arrangement::Mark before = cluster_.mark();
    const std::vector<std::uint32_t>& agents = survival_.domains[domain].agents;
    scheduler_.use_seed(scheduler_.seed());
    // Lost agents count for spread rules until they are deleted from the cluster. That can happen
    // before or after their tasks are placed, so the seeds alternate between the two.
    const MoveOptions how{.gone = scheduler_.seed() % 2 == 0, .scheduler = &scheduler_};
    const Moves moves = lose(cluster_, agents, how);
    std::vector<std::uint32_t> left = unplaced_tasks(moves);
    if (!how.gone && !left.empty()) {
      for (const std::uint32_t agent : agents) cluster_.remove(agent);
      left = unplaced_tasks(place(cluster_, left, how));
    }
    cluster_.roll_back(before);
    const auto is_excused = [&](std::uint32_t task) -> bool { return survival_.exempt[task]; };
    std::map<std::uint32_t, std::int64_t> excused;
    for (const Move& move : moves.all) excused[pool_of(move.task)] += is_excused(move.task) ? 1 : 0;
    std::stable_partition(left.begin(), left.end(), is_excused);
    TasksByPool by_pool;
    for (const std::uint32_t task : left) {
      if (--excused[pool_of(task)] < 0) by_pool[pool_of(task)].push_back(task);
    }
    return by_pool;
  }

  Arrangement& cluster_;
  const DomainLossCheck& survival_;
  const LikelySelection::Options& options_;
  KubeScheduler scheduler_;
  // The pools of agents. Without a value, all agents count as pool 0.
  std::optional<AgentPools> pools_;
  // The tasks that the loss of a failure domain leaves unplaced in today's cluster, keyed by seed
  // and domain.
  std::map<std::pair<std::uint64_t, std::uint32_t>, TasksByPool> today_;
};

class LikelySearch {
 public:
  LikelySearch(Arrangement& cluster, const EligibleAgents& reach, const DomainLossCheck& survival,
               const LikelySelection::Options& options)
      : state_(cluster.state()),
        reach_(reach),
        survival_(survival),
        options_(options),
        trial_(cluster, reach, survival, options),
        chosen_(options.start),
        in_domain_(survival.domains.size() + 1) {}

  LikelySelection run() && {
    std::size_t least = 1;
    for (std::size_t round = 0;; ++round) {
      if (options_.shrinks && spent() && taken_.size() == options_.leaving.size()) break;
      const std::vector<StrandedTask> stranded = first_failure();
      if (stranded.empty()) break;
      if (round >= kCarefulRounds) least = std::min(2 * least, chosen_.size());
      if (spent()) least = std::max({least, 2 * taken_.size(), options_.leaving.size() / 4});
      if (take_agents(stranded, least)) continue;
      found_.failure = reason_of(stranded.front());
      return std::move(found_);
    }
    for (auto agent = taken_.rbegin(); agent != taken_.rend() && !spent(); ++agent) {
      chosen_[*agent] = false;
      const std::vector<StrandedTask> stranded = first_failure();
      chosen_[*agent] = !stranded.empty();
      found_.reasons.erase(*agent);
      if (chosen_[*agent]) found_.reasons[*agent] = reason_of(stranded.front());
    }
    CHECK(trial_.change(chosen_, options_.seeds.first, found_).empty());
    found_.chosen = std::move(chosen_);
    return std::move(found_);
  }

 private:
  // A newly selected agent, with an estimate of what remains free after it receives some of the
  // unplaced tasks.
  struct NewAgent {
    std::uint32_t agent = 0;
    Quantities free;
    std::set<std::uint32_t> shapes;
  };

  [[nodiscard]] bool spent() const {
    return trial_.work() > kLikelySearchWork / 100 * options_.effort_percent;
  }

  // Tests the current selection with each seed, and returns the unplaced tasks of the first seed
  // that fails. Returns an empty list if all seeds pass. The seed that failed most recently runs
  // first, because it is the most likely to fail again.
  std::vector<StrandedTask> first_failure() {
    for (std::uint64_t done = 0; done == 0 || done < found_.seeds; ++done) {
      const std::uint64_t before = trial_.work();
      auto stranded = trial_.run(chosen_, options_.seeds.first + next_seed_, found_.unplaced_today);
      if (found_.seeds == 0) found_.seeds = seeds_of_plan(options_.seeds, trial_.work() - before);
      if (!stranded.empty()) return stranded;
      next_seed_ = (next_seed_ + 1) % found_.seeds;
    }
    return {};
  }

  [[nodiscard]] std::string reason_of(const StrandedTask& one) const {
    return "kube-scheduler may fail to place " + task_label(state_, one.task) +
           (one.lost == kNowhere ? "" : " " + survival_.after_loss_text(one.lost));
  }

  [[nodiscard]] bool can_help(std::uint32_t agent, const StrandedTask& one) const {
    return reach_.has(state_.tasks[one.task].shape, agent) &&
           (one.lost == kNowhere || survival_.shared_domain[agent] != one.lost);
  }

  [[nodiscard]] std::size_t domain_of(std::uint32_t agent) const {
    return std::min<std::size_t>(survival_.shared_domain[agent], survival_.domains.size());
  }

  void take(std::uint32_t agent, const StrandedTask& one) {
    chosen_[agent] = true;
    ++in_domain_[domain_of(agent)];
    taken_.push_back(agent);
    found_.reasons[agent] = reason_of(one);
  }

  // Selects one more agent for an unplaced task, and returns false if no agent can help. A task
  // that could not be moved off its agent keeps that agent. Otherwise the failure domains take
  // turns, because a placement rule could require any of them.
  bool take_one_for(const StrandedTask& one) {
    const std::uint32_t own = one.lost == kNowhere ? state_.tasks[one.task].agent : kNowhere;
    std::pair<std::size_t, std::uint32_t> best{SIZE_MAX, kNowhere};
    for (const std::uint32_t agent : options_.reserve) {
      if (chosen_[agent] || (agent != own && !can_help(agent, one))) continue;
      const std::size_t rank = agent == own ? 0 : 1 + in_domain_[domain_of(agent)];
      if (rank < best.first) best = {rank, agent};
    }
    if (best.second != kNowhere) take(best.second, one);
    return best.second != kNowhere;
  }

  // Assigns the task to the first entry of `rooms` in which it fits, and returns false if there is
  // none. This is only an estimate: it ignores the tasks that the agent already has or that
  // kube-scheduler would also put there.
  bool assign_to(std::vector<NewAgent>& rooms, const StrandedTask& one) const {
    const std::uint32_t shape = state_.tasks[one.task].shape;
    const Quantities needs = state_.shapes[shape].needs.resources.scalars();
    const placement::Rules& rules = state_.rules(state_.shapes[shape].kind);
    const bool alone = !rules.anti_affinity.empty() || !rules.host_ports.empty();
    for (NewAgent& new_agent : rooms) {
      if (!can_help(new_agent.agent, one) || !new_agent.free.contains(needs)) continue;
      if (alone && !new_agent.shapes.insert(shape).second) continue;
      new_agent.free -= needs;
      return true;
    }
    return false;
  }

  // Selects enough additional agents for the unplaced tasks, and at least `least` agents if that
  // many can help. Returns false if no remaining agent can help.
  bool take_agents(const std::vector<StrandedTask>& stranded, std::size_t least) {
    const std::size_t before = taken_.size();
    std::vector<NewAgent> empty;
    std::vector<NewAgent> rooms;
    for (const StrandedTask& one : stranded) {
      // Only one failure domain is lost at a time, so the same added agents can be reused for the
      // next domain.
      if (&one != stranded.data() && (&one - 1)->lost != one.lost) rooms = empty;
      if (assign_to(rooms, one) || !take_one_for(one)) continue;
      empty.push_back({taken_.back(), state_.agents[taken_.back()].total.scalars(), {}});
      rooms.push_back(empty.back());
      assign_to(rooms, one);
    }
    least = std::min(least, options_.reserve.size());
    for (std::size_t i = taken_.size() - before; i < least; ++i)
      take_one_for(stranded[i * stranded.size() / least]);
    if (taken_.size() > before || !options_.shrinks) return taken_.size() > before;
    // No remaining agent can run the task itself, but tasks from drained agents may have used up
    // the capacity that it needs. So keep more agents of the task's pool. With all of these agents,
    // the pool is the same as today.
    for (const std::uint32_t agent : options_.reserve) {
      if (!chosen_[agent] && taken_.size() < before + least &&
          trial_.shares_pool(agent, stranded.front().task))
        take(agent, stranded.front());
    }
    return taken_.size() > before;
  }

  const ClusterState& state_;
  const EligibleAgents& reach_;
  const DomainLossCheck& survival_;
  const LikelySelection::Options& options_;
  SchedulerTrial trial_;
  LikelySelection found_;
  Selection chosen_;
  std::vector<std::uint32_t> taken_;
  // For each failure domain, the number of agents that the search has added. The last entry counts
  // the agents that fail individually.
  std::vector<std::size_t> in_domain_;
  std::uint64_t next_seed_ = 0;  // The next seed to test, as an offset from the first seed.
};

}  // namespace

LikelySelection LikelySelection::of(Arrangement& cluster, const EligibleAgents& reach,
                                    const DomainLossCheck& survival, const Options& options) {
  return LikelySearch(cluster, reach, survival, options).run();
}

}  // namespace meseta::planning
