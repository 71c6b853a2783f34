#include "planning/search/tryout.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace meseta::planning {

namespace {

constexpr std::size_t kStepsOfMove = 30;
// So that equally good columns take turns, and their domains grow alike.
constexpr double kReluctanceOfUse = 1e-4;

}  // namespace

Tryout::Tryout(const Ground& ground, Selection chosen, std::vector<double> reluctance,
               Effort& effort)
    : ground_(ground),
      chosen_(std::move(chosen)),
      taken_(chosen_),
      reluctance_(std::move(reluctance)),
      effort_(effort) {
  effort_.spend(100 + 5 * chosen_.size() + ground.cluster.state().tasks.size());
  earmark();
}

void Tryout::earmark() {
  const ClusterState& state = ground_.cluster.state();
  const std::vector<Reach::Group>& groups = ground_.reach.groups;
  std::vector<Earmark> drained(groups.size());
  std::vector<Earmark> exposed(groups.size());
  for (std::uint32_t task = 0; task < state.tasks.size(); ++task) {
    if (ground_.cluster.rules_of(task).every_agent) continue;
    const std::uint32_t shape = ground_.cluster.shape_of(task);
    const auto add_to = [&](std::vector<Earmark>& sums) {
      Earmark& sum = sums[ground_.reach.group_of[shape]];
      sum.cpus += static_cast<double>(state.shapes[shape].needs.resources.cpus().milli);
      sum.mem += static_cast<double>(state.shapes[shape].needs.resources.mem().milli);
    };
    const std::uint32_t agent = ground_.cluster.agent_of(task);
    if (agent != kNowhere && !chosen_[agent]) add_to(drained);
    if (!ground_.survival.excused[task]) add_to(exposed);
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
  earmarks_.resize(chosen_.size());
  for (std::size_t i = 0; i < groups.size(); ++i) {
    const std::size_t domains = std::min(sizes[i], ground_.survival.domains.size());
    const double lost = domains < 2 ? 0 : 1 / static_cast<double>(domains - 1);
    for (const std::uint32_t agent : groups[i].agents) {
      if (!chosen_[agent] || 4 * sizes[i] > 3 * widest[agent]) continue;
      earmarks_[agent].cpus +=
          (drained[i].cpus + lost * exposed[i].cpus) / static_cast<double>(sizes[i]);
      earmarks_[agent].mem +=
          (drained[i].mem + lost * exposed[i].mem) / static_cast<double>(sizes[i]);
    }
  }
}

Moves Tryout::pack(std::span<const std::uint32_t> tasks) {
  Moves moves = pack_tightly(ground_.cluster, ground_.reach, tasks, earmarks_);
  count(moves);
  return moves;
}

void Tryout::count(const Moves& moves) {
  // A few tasks were placed in other ways too if some are left.
  effort_.spend(kStepsOfMove * (1 + moves.all.size()) *
                (moves.unplaced > 0 && moves.all.size() <= 100 ? 6 : 1));
}

void Tryout::fail(std::uint32_t task, std::uint32_t lost) {
  if (!good()) return;
  why_ = "no place found for " + task_words(ground_.cluster.state(), task) +
         (lost == kNowhere ? "" : " " + ground_.survival.after(lost)) + ": " +
         why_no_place(ground_.cluster, task);
}

void Tryout::fail(const std::string& why) {
  if (good()) why_ = why;
}

void Tryout::want(std::uint32_t agent) {
  if (agent == kNowhere || taken_[agent] || ground_.candidates.column_of[agent] == kNowhere) return;
  taken_[agent] = true;
  wanted_.push_back(agent);
}

bool Tryout::add_agent_for(std::uint32_t task, std::uint32_t lost) {
  Arrangement& cluster = ground_.cluster;
  const auto& columns = ground_.candidates.columns;
  std::vector<std::pair<double, std::size_t>> order;
  for (std::size_t j = 0; j < columns.size(); ++j) {
    const std::uint32_t agent = columns[j].front();
    if (reluctance_[j] >= kNever || !ground_.reach.has(cluster.shape_of(task), agent)) continue;
    if (lost == kNowhere || ground_.survival.shared_domain[agent] != lost)
      order.emplace_back(reluctance_[j], j);
  }
  std::ranges::sort(order);
  const Arrangement::Mark mark = cluster.mark();
  for (const auto& [reluctance, j] : order) {
    const auto agent = std::ranges::find_if(
        columns[j], [&](std::uint32_t one) { return !taken_[one] && cluster.gone(one); });
    if (agent == columns[j].end()) continue;
    effort_.spend(kStepsOfMove);
    cluster.add(*agent);
    if (cluster.put(task, *agent)) {
      want(*agent);
      reluctance_[j] += kReluctanceOfUse;
      return true;
    }
    cluster.roll_back(mark);
  }
  return false;
}

bool Tryout::mend(std::span<const std::uint32_t> tasks, std::uint32_t lost) {
  if (tasks.empty()) return true;
  fail(tasks.front(), lost);
  if (over()) return false;
  Arrangement& cluster = ground_.cluster;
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

bool Tryout::try_losses() {
  Arrangement& cluster = ground_.cluster;
  bool survived = true;
  for (std::uint32_t domain = 0; domain < ground_.survival.domains.size() && !over(); ++domain) {
    const Arrangement::Mark mark = cluster.mark();
    const std::size_t known = wanted_.size();
    if (const auto tasks = ground_.survival.strike(cluster, domain); !tasks.empty()) {
      const Moves moves = pack_tightly(cluster, ground_.reach, tasks);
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
