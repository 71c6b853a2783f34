#include "planning/questions/pending_run.hpp"

#include <algorithm>

#include "backends/sim/world.hpp"
#include "model/workload/load_follower.hpp"
#include "model/workload/runner.hpp"
#include "planning/run/crash_report.hpp"
#include "planning/run/simulation.hpp"

namespace meseta::planning {

namespace {

// A task that is withdrawn within this time does not count as pending, because even in a very large
// cluster it might not have received an offer yet.
constexpr Duration kWithdrawalGrace = seconds(1);

bool is_unplaceable(const Census::Wait& wait) {
  const std::string why = main_reason(wait.obstacles);
  return why == to_string(Obstacle::TooLarge) || why == to_string(Obstacle::WrongModel) ||
         why == to_string(Obstacle::RuledOut);
}

class LateCensus final : public Census {
 public:
  LateCensus(std::uint32_t frameworks, const PendingOptions& options)
      : Census(frameworks), options_(options) {}

  World* world = nullptr;
  std::uint64_t late = 0;
  std::uint64_t unplaceable = 0;

 private:
  void add_late() {
    if (++late > options_.allowed) world->stop();
  }
  void on_launch(std::uint32_t /*framework*/, Duration waited) override {
    if (waited > options_.wait) add_late();
  }
  void on_withdraw(std::uint32_t /*framework*/, Duration waited) override {
    if (waited > kWithdrawalGrace) add_late();
  }
  void on_wait(const Wait& wait) override {
    if (!wait.launched && wait.waited > kWithdrawalGrace && is_unplaceable(wait)) ++unplaceable;
  }

  const PendingOptions& options_;
};

PendingRun pending_so_far(const World& world, const LateCensus& census,
                          const PendingOptions& options) {
  PendingRun run{census.total().submitted, census.late, census.unplaceable, {}};
  Duration patience = options.wait;
  if (world.over()) patience = std::min(patience, Duration{(world.end() - world.start()).ns / 2});
  const auto add_waiting = [&](Duration waited, bool hopeless) {
    if (hopeless) ++run.hopeless;
    if (hopeless || world.stuck() || waited > patience) ++run.pending;
  };
  for (std::uint32_t i = 0; i < world.cast().count(Boot::Role::Scheduler); ++i) {
    const Census::Counts& counts = census.of(i);
    const std::uint64_t served = counts.running + counts.finished;
    run.served.push_back(served);
    if (const auto* const runner = dynamic_cast<const Runner*>(world.policy(i))) {
      if (counts.pending == 0) continue;
      for (const Runner::Waiting& task : runner->waiting()) {
        add_waiting(world.end() - task.since, task.hopeless);
      }
    } else if (const auto* const follower = dynamic_cast<const LoadFollower*>(world.policy(i))) {
      for (const Census::Wait& wait : follower->waiting(world.end())) {
        add_waiting(wait.waited, is_unplaceable(wait));
      }
    } else if (world.over()) {
      const std::uint64_t wanted = options.whole != nullptr ? options.whole->served[i] : 0;
      run.pending += std::max(counts.pending, wanted - std::min(wanted, served));
    }
  }
  return run;
}

}  // namespace

Result<PendingRun> count_pending(const Scenario& scenario, const PendingOptions& options) {
  LateCensus census(framework_count(scenario), options);
  World world(scenario, census,
              {.seed = scenario.seed, .start = kSimulationStart, .assembled = true});
  census.world = &world;
  const CrashReport crash(options.again, world.dispatcher());
  world.assemble();
  // Without faults, preemption and custom policies, this run submits no more tasks than the run on
  // the whole cluster did.
  const bool predictable =
      scenario.faults.empty() && !scenario.policy.preemption.enabled &&
      std::ranges::all_of(scenario.frameworks, [](const auto& one) { return one.policy.empty(); });
  // Check the count at doubling intervals and stop as early as possible. A run with pending tasks
  // is slow, because it spends most of its time on offers that the frameworks decline.
  for (Duration at = seconds(1);; at = std::max(at + at, options.wait + seconds(1))) {
    world.run_until(options.whole == nullptr || at > days(3650) ? kTimeMax : world.start() + at);
    if (const std::vector<std::string> violations = world.violations(); !violations.empty()) {
      return refuse("an invariant was violated: " + violations.front() + "; in " + options.again);
    }
    PendingRun run = pending_so_far(world, census, options);
    if (world.over() || run.pending > options.allowed) return run;
    if (predictable && run.submitted >= options.whole->submitted &&
        census.late + census.total().pending <= options.allowed) {
      return run;
    }
  }
}

}  // namespace meseta::planning
