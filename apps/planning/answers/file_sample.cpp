#include "planning/answers/file_sample.hpp"

#include <algorithm>
#include <tuple>

#include "planning/answers/concerned_tasks.hpp"
#include "planning/moves/certainty.hpp"
#include "planning/moves/rolling_update.hpp"
#include "planning/moves/wanted_workloads.hpp"

namespace meseta::planning {

namespace {

// No further seeds are tried if every task had at least kAmpleCandidates agents to choose from in
// each of the first kAmpleSeeds seeds. Another order of the tasks is then unlikely to leave a task
// without an agent.
constexpr std::size_t kAmpleCandidates = 5;
constexpr std::size_t kAmpleSeeds = 10;

class FileSampler {
 public:
  FileSampler(ClusterState& state, const std::vector<WantedWorkload>& workloads)
      : state_(state), added_(add_workloads(state, workloads)), cluster_(state), concerned_(state) {
    for (const WantedWorkload& workload : workloads) names_.push_back(workload.name);
  }

  // Places the new tasks using the best packing, and also checks whether they fit whatever a
  // scheduler chooses.
  FileSample packed() {
    FileSample sample = sample_with(nullptr);
    if (!sample.has_room()) return sample;
    const RollingUpdate update = roll_out(state_, added_);
    add_update(update, sample);
    sample.sure = update.sure && sample.moves.victims == 0 && surely_placed(cluster_, added_.tasks);
    if (!sample.sure && place_waiting(cluster_) > 0) {
      sample.unplaced_after_waiting =
          place(cluster_, added_.tasks, {.preempt = true, .explain = true}).unplaced;
    }
    cluster_.roll_back(0);
    return sample;
  }

  FileSample likely(SchedulerSeeds seeds) {
    const FileSample best = packed();
    // The workloads are proven to fit, so one seed is enough. It is only needed to list the
    // placements.
    if (best.sure) seeds.count = 1;
    FileSample::Likely outcome{.best_placed = best.placed};
    // For each seed, the numbers of unplaced tasks, stalled rolling updates and preempted tasks.
    std::vector<std::tuple<std::uint64_t, std::size_t, std::uint64_t>> harms;
    KubeScheduler scheduler(cluster_);
    bool roomy = all_have_a_choice();
    const auto try_seed = [&] {
      const Moves moves = place(cluster_, added_.tasks, {.preempt = true, .scheduler = &scheduler});
      concerned_.add(moves.all);
      const auto placed = std::ranges::count_if(
          added_.tasks, [&](std::uint32_t task) { return cluster_.agent_of(task) != kNowhere; });
      outcome.placed.push_back(static_cast<double>(placed));
      outcome.best_placed = std::max(outcome.best_placed, static_cast<std::uint64_t>(placed));
      harms.emplace_back(moves.unplaced, 0, moves.victims);
      roomy = roomy && moves.unplaced + moves.victims == 0 &&
              scheduler.fewest_candidates() >= kAmpleCandidates;
    };
    scheduler.each_seed(seeds, try_seed, [&] { return roomy && harms.size() == kAmpleSeeds; });
    seeds.count = harms.size();
    const std::vector<RollingUpdate> updates = roll_out(state_, added_, seeds);
    for (std::size_t i = 0; i < harms.size(); ++i) {
      auto& [unplaced, stalled, victims] = harms[i];
      stalled = updates[i].stalled.size();
      if (unplaced + stalled > 0) ++outcome.failures;
    }
    const auto worst = static_cast<std::size_t>(std::ranges::max_element(harms) - harms.begin());
    outcome.worst_seed = seeds.first + worst;
    // The answer will suggest new agents, and these also run the tasks that run on every agent.
    if (outcome.failures > 0) concerned_.add_daemons();
    outcome.losses = concerned_.losses(false);
    if (best.sure && outcome.failures == 0)
      drop_losses(outcome.losses, ImportLoss::ErrorDirection::Pessimistic);
    scheduler.use_seed(outcome.worst_seed);
    FileSample sample = sample_with(&scheduler);
    if (sample.has_room()) add_update(updates[worst], sample);
    sample.sure = best.sure && sample.fits();
    sample.unplaced_after_waiting = best.unplaced_after_waiting;
    sample.likely = std::move(outcome);
    return sample;
  }

 private:
  // Returns true if the number of candidate agents per task shows how easily the workloads fit.
  // This is false if a task is bound to one agent, as in a DaemonSet, or if there is a rolling
  // update, which is simulated separately.
  [[nodiscard]] bool all_have_a_choice() const {
    const auto is_daemon = [&](std::uint32_t task) { return cluster_.home_of(task) != kNowhere; };
    return added_.overlaps.empty() && std::ranges::none_of(added_.tasks, is_daemon);
  }

  FileSample sample_with(KubeScheduler* scheduler) {
    FileSample sample{.tasks = added_.tasks.size(), .replaced = added_.replaced};
    for (const std::uint64_t replaces : added_.replaces)
      sample.workloads.push_back({.replaces = replaces});
    const Moves moves =
        place(cluster_, added_.tasks, {.preempt = true, .explain = true, .scheduler = scheduler});
    sample.moves = MoveList::of(cluster_, moves, names_);
    const std::uint32_t frameworks = framework_count(state_.scenario);
    for (const std::uint32_t task : added_.tasks) {
      FileSample::Workload& workload = sample.workloads[state_.tasks[task].framework - frameworks];
      ++workload.tasks;
      if (cluster_.agent_of(task) == kNowhere) continue;
      ++workload.placed;
      ++sample.placed;
    }
    for (const MoveList::Entry& move : sample.moves.all) {
      if (move.owner < frameworks || move.reasons_index == kNowhere) continue;
      std::vector<UnfitCount>& reasons = sample.workloads[move.owner - frameworks].unfit_reasons;
      if (reasons.empty()) reasons = sample.moves.unfit_reasons[move.reasons_index];
    }
    cluster_.roll_back(0);
    sample.without_preemption = sample.placed;
    if (moves.victims > 0) {
      sample.without_preemption =
          sample.tasks -
          place(cluster_, added_.tasks, {.explain = true, .scheduler = scheduler}).unplaced;
      cluster_.roll_back(0);
    }
    return sample;
  }

  void add_update(const RollingUpdate& update, FileSample& sample) const {
    sample.update_victims = update.victims;
    for (const auto& [workload, reasons] : update.stalled) {
      sample.stalled.push_back(names_[workload]);
      sample.workloads[workload].unfit_reasons = reasons;
    }
  }

  const ClusterState& state_;
  AddedWorkloads added_;
  Arrangement cluster_;
  ConcernedTasks concerned_;
  std::vector<std::string> names_;  // The names of the workloads.
};

}  // namespace

FileSample sample_workloads(ClusterState& state, const std::vector<WantedWorkload>& workloads,
                            const std::optional<SchedulerSeeds>& seeds) {
  FileSampler sampler(state, workloads);
  return seeds ? sampler.likely(*seeds) : sampler.packed();
}

}  // namespace meseta::planning
