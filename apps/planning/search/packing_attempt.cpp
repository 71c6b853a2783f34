// The method. The caller packs the tasks onto the chosen agents, and then each failure domain is
// lost in turn and its tasks are packed again. The packing is a heuristic, so a failure proves
// nothing. Headroom makes failures rarer, and mending makes them useful:
//
//  1. Headroom. Tasks that can run anywhere must not fill the few agents that other tasks depend
//     on. So these agents keep room for what drains and losses will bring them.
//  2. Mending. A task without a place gets one more agent, from the column with the lowest cost.
//     The attempt goes on, so that wanted() ends with all agents that the selection lacks.
//
// Example: 4 of 10 chosen agents have an SSD, in 2 zones. The tasks that need an SSD have 8 CPUs, 2
// of them on agents that are not chosen. Each of the 4 agents keeps 2 / 4 CPUs for the drains. The
// loss of a zone moves about 4 CPUs to 2 agents, so each keeps 2 more: 2.5 in all.
#include "planning/search/packing_attempt.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace meseta::planning {

namespace {

// Effort is counted in steps of about one look at an agent. A move looks at a sample of agents.
constexpr std::size_t kStepsOfMove = 30;
// An attempt begins with a walk over all agents, in several lists, and over all tasks.
constexpr std::size_t kStepsOfAttempt = 100;
constexpr std::size_t kStepsOfAgent = 5;
// The work of pack_tightly() grows about so much if it tries other ways.
constexpr std::size_t kRepackingFactor = 6;
// A column costs this much more after each use. That is too little to outweigh a real difference,
// but equally good columns take turns, and their domains grow alike.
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
  const std::vector<Reach::Group>& groups = input_.reach.groups;
  // By group: the needs of its tasks on agents that go, and of those that must survive a loss.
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
    if (!input_.survival.excused[task]) add_to(exposed);
  }
  std::vector<std::size_t> sizes;                   // By group: its chosen agents.
  std::vector<std::size_t> widest(chosen_.size());  // By agent: its largest group with tasks.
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
    // One of n domains has 1/n of the tasks, and (n - 1)/n of the agents get them.
    const double lost = domains < 2 ? 0 : 1 / static_cast<double>(domains - 1);
    for (const std::uint32_t agent : groups[i].agents) {
      // Room is kept only from tasks with a clearly wider choice: a third more agents.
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
  if (!good()) return;
  why_ = "no place found for " + task_words(input_.cluster.state(), task) +
         (lost == kNowhere ? "" : " " + input_.survival.after(lost)) + ": " +
         why_no_place(input_.cluster, task);
}

void PackingAttempt::fail(const std::string& why) {
  if (good()) why_ = why;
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
        columns[j], [&](std::uint32_t one) { return !taken_[one] && cluster.gone(one); });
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

bool PackingAttempt::mend(std::span<const std::uint32_t> tasks, std::uint32_t lost) {
  if (tasks.empty()) return true;
  fail(tasks.front(), lost);
  if (ended()) return false;
  Arrangement& cluster = input_.cluster;
  std::set<std::uint32_t> hopeless;  // Shapes.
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
    if (const auto tasks = input_.survival.strike(cluster, domain); !tasks.empty()) {
      const Moves moves = pack_tightly(cluster, input_.reach, tasks);
      count(moves);
      survived = survived && moves.unplaced == 0;
      mend(unplaced_tasks(moves), domain);
    }
    cluster.roll_back(mark);
    // The agents that this loss has added also serve the next ones.
    for (const std::uint32_t agent : std::span(wanted_).subspan(known)) {
      if (cluster.gone(agent)) cluster.add(agent);
    }
  }
  return survived;
}

}  // namespace meseta::planning
