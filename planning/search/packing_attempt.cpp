#include "planning/search/packing_attempt.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace meseta::planning {

namespace {

constexpr std::size_t kStepsOfMove = 30;
// So that equally good columns take turns, and their domains grow alike.
constexpr double kCostOfUse = 1e-4;

}  // namespace

PackingAttempt::PackingAttempt(const SearchInput& input, Selection chosen, std::vector<double> cost,
                               Effort& effort)
    : input_(input),
      chosen_(std::move(chosen)),
      taken_(chosen_),
      cost_(std::move(cost)),
      effort_(effort) {
  effort_.spend(100 + 5 * chosen_.size() + input.cluster.state().tasks.size());
  plan_headrooms();
}

void PackingAttempt::plan_headrooms() {
  const ClusterState& state = input_.cluster.state();
  const std::vector<Reach::Group>& groups = input_.reach.groups;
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
  std::vector<std::size_t> sizes;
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
    const double lost = domains < 2 ? 0 : 1 / static_cast<double>(domains - 1);
    for (const std::uint32_t agent : groups[i].agents) {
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
  // A few tasks were placed in other ways too if some are left.
  effort_.spend(kStepsOfMove * (1 + moves.all.size()) *
                (moves.unplaced > 0 && moves.all.size() <= 100 ? 6 : 1));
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
    for (const std::uint32_t agent : std::span(wanted_).subspan(known)) {
      if (cluster.gone(agent)) cluster.add(agent);
    }
  }
  return survived;
}

}  // namespace meseta::planning
