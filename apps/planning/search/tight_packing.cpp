#include "planning/search/tight_packing.hpp"

#include <algorithm>
#include <cmath>
#include <tuple>

#include "engine/base/choices.hpp"

namespace meseta::planning {

namespace {

constexpr Site kSampledAgent{"plan.sampled_agent"};

constexpr std::size_t kSampleChecks = 100;
constexpr std::size_t kSampleFits = 20;

double part_of_amount(Quantity some, double all) { return static_cast<double>(some.milli) / all; }

// Returns a penalty for a placement that leaves less than `headroom` free on an agent. The headroom
// is increased by a safety margin, because small amounts of free capacity scattered over many
// agents are useless.
double headroom_penalty(double headroom, double left) {
  const double lack = 1.3 * headroom + std::min(0.1, 3 * headroom) - left;
  return lack > 1e-9 ? std::min(2.0, 100 * headroom) + 10 * lack : 0;
}

std::uint32_t evenest_agent(Arrangement& cluster, const EligibleAgents& reach, std::uint32_t task,
                            std::span<const Headroom> headrooms) {
  const std::uint32_t shape = cluster.shape_of(task);
  const Resources& needs = cluster.state().shapes[shape].needs.resources;
  const std::vector<std::uint32_t>& agents = reach.agents_of(shape);
  // This heuristic considers only CPUs and memory. If GPU cards or quotas matter, use
  // Arrangement::find(), which knows about cards and reservations.
  if (agents.empty() || needs.gpus() > Quantity{} || cluster.quota_ledger().any())
    return cluster.find(shape);
  const EligibleAgents::Group& total = reach.groups[reach.group_of[shape]];
  const Quantity cpus = needs.cpus();
  const Quantity mem = needs.mem();
  // The stride is derived from a prime that is larger than any number of agents, so the loop visits
  // each agent exactly once.
  const std::size_t stride = 2'654'435'761U % agents.size();
  std::size_t at = Choices(0).below(agents.size(), kSampledAgent, task, 0);
  std::pair best(1e30, kNowhere);
  for (std::size_t i = 0, looks = 0, fits = 0;
       i < agents.size() && looks < kSampleChecks && fits < kSampleFits; ++i) {
    at = at + stride - (at + stride < agents.size() ? 0 : agents.size());
    const std::uint32_t agent = agents[at];
    if (!cluster.is_open(agent)) continue;
    ++looks;
    const Resources& free = cluster.free(agent);
    if (free.cpus() < cpus || free.mem() < mem) continue;

    const double free_cpus = part_of_amount(free.cpus(), total.cpus);
    const double free_mem = part_of_amount(free.mem(), total.mem);
    const double own_cpus = part_of_amount(cpus, total.cpus);
    const double own_mem = part_of_amount(mem, total.mem);
    double harm = (free_cpus - free_mem) * (own_mem - own_cpus) / (own_cpus + own_mem + 1e-9) /
                  (free_cpus + free_mem + 0.05);
    // Avoid using up large blocks of free capacity, agents with free GPU cards, and the last task
    // slots that `tasks_max` allows on an agent.
    harm += std::min(free_cpus, free_mem) / 8 + (free.gpus() > Quantity{} ? 4 : 0);
    if (const auto slots = cluster.free_slots(agent)) {
      harm += std::max(0.0,
                       std::min(free_cpus, free_mem) / (*slots + 1) - std::max(own_cpus, own_mem)) *
              20;
    }
    if (!headrooms.empty()) {
      const Headroom& kept = headrooms[agent];
      harm += std::max(headroom_penalty(kept.cpus / total.cpus, free_cpus - own_cpus),
                       headroom_penalty(kept.mem / total.mem, free_mem - own_mem));
    }
    if (harm < best.first && !cluster.admits(shape, agent)) continue;
    ++fits;
    if (harm < best.first) best = {harm, agent};
  }
  return best.second != kNowhere ? best.second : cluster.find(shape);
}

// Returns a move for each task, in the order in which to place them. Large tasks come before small
// tasks. Within each of the two groups, tasks with fewer suitable agents come first.
std::vector<Move> hardest_first(const Arrangement& cluster, const EligibleAgents& reach,
                                std::span<const std::uint32_t> tasks) {
  std::vector<std::tuple<bool, std::size_t, double, std::uint32_t, std::uint32_t>> keys;
  keys.reserve(tasks.size());
  for (const std::uint32_t task : tasks) {
    const std::uint32_t shape = cluster.shape_of(task);
    const Resources& needs = cluster.state().shapes[shape].needs.resources;
    const std::vector<std::uint32_t>& agents = reach.agents_of(shape);
    const EligibleAgents::Group& total = reach.groups[reach.group_of[shape]];
    double size =
        std::max(part_of_amount(needs.cpus(), total.cpus), part_of_amount(needs.mem(), total.mem)) +
        part_of_amount(needs.gpus(), 1000);
    const bool small = size < 0.3;
    const placement::Rules& rules = cluster.rules_of(task);
    if (!rules.spread.empty() || !rules.anti_affinity.empty() || !rules.host_ports.empty() ||
        !rules.affinity.empty())
      size += 0.1;
    keys.emplace_back(small, agents.size(), -size, shape, task);
  }
  std::sort(keys.begin(), keys.end());
  std::vector<Move> moves;
  moves.reserve(keys.size());
  for (const auto& key : keys)
    moves.push_back({.task = std::get<4>(key), .from = cluster.agent_of(std::get<4>(key))});
  return moves;
}

Moves pack_evenly(Arrangement& cluster, const EligibleAgents& reach,
                  std::span<const std::uint32_t> tasks, std::span<const Headroom> headrooms) {
  std::vector<Move> left = hardest_first(cluster, reach, tasks);
  Moves moves;
  moves.all.reserve(left.size());
  evict_within_budgets(cluster, left, 0);
  for (bool again = true; again;) {
    std::uint32_t failed = kNowhere;
    for (Move& move : left) {
      if (cluster.agent_of(move.task) != kNowhere || cluster.shape_of(move.task) == failed)
        continue;
      move.to = evenest_agent(cluster, reach, move.task, headrooms);
      if (move.to == kNowhere) {
        failed = cluster.shape_of(move.task);
        continue;
      }
      CHECK(cluster.put(move.task, move.to));
      moves.all.push_back(move);
      if (move.from != kNowhere && !cluster.budgets_of(move.task).empty())
        evict_within_budgets(cluster, left, moves.all.size());
    }
    again = std::erase_if(left, [](const Move& move) { return move.to != kNowhere; }) > 0;
  }
  // List the evicted tasks first. A task that only waits for its disruption budget does not explain
  // why the packing failed.
  std::stable_partition(left.begin(), left.end(),
                        [&](const Move& move) { return cluster.agent_of(move.task) == kNowhere; });
  moves.unplaced = left.size();
  moves.all.insert(moves.all.end(), left.begin(), left.end());
  return moves;
}

}  // namespace

bool evict_within_budgets(Arrangement& cluster, std::span<Move> moves, std::size_t next) {
  const auto allows = [&](std::uint32_t budget) { return cluster.budget_left(budget) > 0; };
  bool all = true;
  for (Move& move : moves) {
    if (move.to != kNowhere || cluster.agent_of(move.task) == kNowhere) continue;
    if (std::ranges::all_of(cluster.budgets_of(move.task), allows)) {
      cluster.evict(move.task);
      move.evicted_before = static_cast<std::uint32_t>(next);
    } else {
      all = false;
    }
  }
  return all;
}

Moves pack_tightly(Arrangement& cluster, const EligibleAgents& reach,
                   std::span<const std::uint32_t> tasks, std::span<const Headroom> headrooms) {
  const Arrangement::Mark mark = cluster.mark();
  Moves even = pack_evenly(cluster, reach, tasks, headrooms);
  if (even.unplaced == 0 || tasks.size() > kRepackedTasksMax) return even;
  cluster.roll_back(mark);
  const std::uint32_t from = cluster.agent_of(tasks.front());
  Moves other = from == kNowhere ? place(cluster, tasks) : drain(cluster, {&from, 1});
  if (other.unplaced == 0) return other;
  cluster.roll_back(mark);
  return pack_evenly(cluster, reach, tasks, headrooms);
}

}  // namespace meseta::planning
