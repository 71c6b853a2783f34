#include "planning/search/tryout.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "planning/search/tight_packing.hpp"

namespace meseta::cli::planning {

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
  effort_.spend(100 + 5 * chosen_.size());
}

void Tryout::count(const Moves& moves) {
  // A few tasks were placed in other ways too if some are left.
  effort_.spend(kStepsOfMove * (1 + moves.all.size()) *
                (moves.unplaced > 0 && moves.all.size() <= 100 ? 6 : 1));
}

void Tryout::fail(std::uint32_t task, std::uint32_t lost) {
  if (!good()) return;
  why_ = "no place found for " + ground_.cluster.state().tasks[task].name +
         (lost == kNowhere ? "" : " " + ground_.survival.after(lost)) + ": " +
         why_no_place(ground_.cluster, task);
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

}  // namespace meseta::cli::planning
