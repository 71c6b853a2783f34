// The caller of a PackingAttempt packs the tasks onto the chosen agents. Then each failure domain
// is lost in turn, and its tasks are packed again. The packing is a heuristic, so a failure proves
// nothing. Two techniques make failures rarer and more useful:
//
//  1. Headroom. Tasks that can run anywhere must not fill the few agents that other tasks depend
//     on. So these agents keep capacity free for the tasks that drains and failures will displace.
//  2. Mending. An unplaced task gets one more agent, from the column with the lowest cost. The
//     attempt continues, so that wanted() finally lists all agents that the selection lacks.
//
// Example of headroom: 4 of 10 chosen agents have an SSD, and they are in 2 zones. The tasks that
// need an SSD use 8 CPUs, of which 2 are on agents that will be drained. So each of the 4 agents
// keeps 2 / 4 = 0.5 CPUs free for the drains. The loss of a zone moves about 4 CPUs to the 2
// remaining agents, so each agent keeps 2 more CPUs free, or 2.5 in total.
#include "planning/search/packing_attempt.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace meseta::planning {

namespace {

// The effort that one task move costs. One step of effort is roughly the work of examining one
// agent, and a move examines a sample of agents.
constexpr std::size_t kStepsOfMove = 30;
// The effort for starting an attempt, which iterates over all tasks and several times over all
// agents: a fixed part, and a part per agent.
constexpr std::size_t kStepsOfAttempt = 100;
constexpr std::size_t kStepsOfAgent = 5;
// The approximate factor by which the work of pack_tightly() grows when its first packing fails and
// it tries other methods.
constexpr std::size_t kRepackingFactor = 6;
// The amount by which a column's cost rises each time an agent is taken from it. This is too small
// to outweigh a real difference in cost. But it makes equally good columns take turns, so that
// their failure domains grow evenly.
constexpr double kCostOfUse = 1e-4;

}  // namespace

PackingAttempt::PackingAttempt(const SearchInput& input, Selection chosen, std::vector<double> cost,
                               Effort& effort)
    : input_(input),
      chosen_(std::move(chosen)),
      taken_(chosen_),
      cost_(std::move(cost)),
      effort_(effort) {
  effort_.spend(kStepsOfAttempt + kStepsOfAgent * chosen_.size() +
                input.cluster.state().tasks.size());
  plan_headrooms();
}

void PackingAttempt::plan_headrooms() {
  const ClusterState& state = input_.cluster.state();
  const std::vector<EligibleAgents::Group>& groups = input_.reach.groups;
  // For each EligibleAgents group, `drained` sums the needs of its tasks on agents that will be
  // removed, and `exposed` sums the needs of its tasks that must survive a failure.
  std::vector<Headroom> drained(groups.size());
  std::vector<Headroom> exposed(groups.size());
  for (std::uint32_t task = 0; task < state.tasks.size(); ++task) {
    if (input_.cluster.rules_of(task).every_agent) continue;
    const std::uint32_t shape = input_.cluster.shape_of(task);
    const auto add_to = [&](std::vector<Headroom>& sums) {
      Headroom& sum = sums[input_.reach.group_of[shape]];
      sum.cpus += static_cast<double>(state.shapes[shape].needs.resources.cpus().milli);
      sum.mem += static_cast<double>(state.shapes[shape].needs.resources.mem().milli);
    };
    const std::uint32_t agent = input_.cluster.agent_of(task);
    if (agent != kNowhere && !chosen_[agent]) add_to(drained);
    if (!input_.survival.exempt[task]) add_to(exposed);
  }
  // For each EligibleAgents group, the number of its agents that are chosen.
  std::vector<std::size_t> sizes;
  // For each agent, the largest entry of `sizes` among its groups that have tasks.
  std::vector<std::size_t> widest(chosen_.size());
  for (std::size_t i = 0; i < groups.size(); ++i) {
    sizes.push_back(static_cast<std::size_t>(std::ranges::count_if(
        groups[i].agents, [&](std::uint32_t agent) -> bool { return chosen_[agent]; })));
    if (drained[i].cpus + exposed[i].cpus == 0) continue;
    for (const std::uint32_t agent : groups[i].agents)
      widest[agent] = std::max(widest[agent], sizes[i]);
  }
  headrooms_.resize(chosen_.size());
  for (std::size_t i = 0; i < groups.size(); ++i) {
    const std::size_t domains = std::min(sizes[i], input_.survival.domains.size());
    // The loss of one of n domains moves 1/n of the tasks onto (n - 1)/n of the agents. This raises
    // their load by the fraction 1/(n - 1).
    const double lost = domains < 2 ? 0 : 1 / static_cast<double>(domains - 1);
    for (const std::uint32_t agent : groups[i].agents) {
      // An agent keeps headroom for this group only if it can also run tasks that have at least a
      // third more agents to choose from.
      if (!chosen_[agent] || 4 * sizes[i] > 3 * widest[agent]) continue;
      headrooms_[agent].cpus +=
          (drained[i].cpus + lost * exposed[i].cpus) / static_cast<double>(sizes[i]);
      headrooms_[agent].mem +=
          (drained[i].mem + lost * exposed[i].mem) / static_cast<double>(sizes[i]);
    }
  }
}

Moves PackingAttempt::pack(std::span<const std::uint32_t> tasks) {
  Moves moves = pack_tightly(input_.cluster, input_.reach, tasks, headrooms_);
  count(moves);
  return moves;
}

void PackingAttempt::count(const Moves& moves) {
  const bool repacked = moves.unplaced > 0 && moves.all.size() <= kRepackedTasksMax;
  effort_.spend(kStepsOfMove * (1 + moves.all.size()) * (repacked ? kRepackingFactor : 1));
}

void PackingAttempt::fail(std::uint32_t task, std::uint32_t lost) {
  if (!is_ok()) return;
  failure_ = "no place found for " + task_label(input_.cluster.state(), task) +
             (lost == kNowhere ? "" : " " + input_.survival.after_loss_text(lost)) + ": " +
             unplaced_reason(input_.cluster, task);
}

void PackingAttempt::fail(const std::string& why) {
  if (is_ok()) failure_ = why;
}

void PackingAttempt::want(std::uint32_t agent) {
  if (agent == kNowhere || taken_[agent] || input_.candidates.column_of[agent] == kNowhere) return;
  taken_[agent] = true;
  wanted_.push_back(agent);
}

bool PackingAttempt::add_agent_for(std::uint32_t task, std::uint32_t lost) {
  Arrangement& cluster = input_.cluster;
  const auto& columns = input_.candidates.columns;
  std::vector<std::pair<double, std::size_t>> order;
  for (std::size_t j = 0; j < columns.size(); ++j) {
    const std::uint32_t agent = columns[j].front();
    if (cost_[j] >= kNever || !input_.reach.has(cluster.shape_of(task), agent)) continue;
    if (lost == kNowhere || input_.survival.shared_domain[agent] != lost)
      order.emplace_back(cost_[j], j);
  }
  std::ranges::sort(order);
  const Arrangement::Mark mark = cluster.mark();
  for (const auto& [cost, j] : order) {
    const auto agent = std::ranges::find_if(
        columns[j], [&](std::uint32_t one) { return !taken_[one] && cluster.is_gone(one); });
    if (agent == columns[j].end()) continue;
    effort_.spend(kStepsOfMove);
    cluster.add(*agent);
    if (cluster.put(task, *agent)) {
      want(*agent);
      cost_[j] += kCostOfUse;
      return true;
    }
    cluster.roll_back(mark);
  }
  return false;
}

bool PackingAttempt::handle_unplaced(std::span<const std::uint32_t> tasks, std::uint32_t lost) {
  if (tasks.empty()) return true;
  fail(tasks.front(), lost);
  if (ended()) return false;
  Arrangement& cluster = input_.cluster;
  std::set<std::uint32_t> hopeless;  // The shapes for which no agent could be found.
  for (const std::uint32_t task : tasks) {
    const std::uint32_t shape = cluster.shape_of(task);
    if (hopeless.contains(shape)) continue;
    const std::uint32_t agent = cluster.find(shape);
    if (agent != kNowhere ? cluster.put(task, agent) : add_agent_for(task, lost)) continue;
    hopeless.insert(shape);
    want(cluster.state().tasks[task].agent);
  }
  return hopeless.empty();
}

bool PackingAttempt::try_losses() {
  Arrangement& cluster = input_.cluster;
  bool survived = true;
  for (std::uint32_t domain = 0; domain < input_.survival.domains.size() && !ended(); ++domain) {
    const Arrangement::Mark mark = cluster.mark();
    const std::size_t known = wanted_.size();
    if (const auto tasks = input_.survival.fail_domain(cluster, domain); !tasks.empty()) {
      const Moves moves = pack_tightly(cluster, input_.reach, tasks);
      count(moves);
      survived = survived && moves.unplaced == 0;
      handle_unplaced(unplaced_tasks(moves), domain);
    }
    cluster.roll_back(mark);
    // Keep the agents that were added for this loss, so that they also help with the following
    // losses.
    for (const std::uint32_t agent : std::span(wanted_).subspan(known)) {
      if (cluster.is_gone(agent)) cluster.add(agent);
    }
  }
  return survived;
}

}  // namespace meseta::planning
