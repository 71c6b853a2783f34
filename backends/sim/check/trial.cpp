#include "backends/sim/check/trial.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "backends/sim/check/recovery.hpp"
#include "backends/sim/check/subject_events.hpp"
#include "backends/sim/check/views.hpp"
#include "backends/sim/checkers/liveness.hpp"
#include "backends/sim/faults/draw.hpp"
#include "engine/base/probe.hpp"
#include "engine/loop/recorder.hpp"
#include "model/scenario/other_work.hpp"

namespace meseta {

namespace {

// The interval at which the tables of the components are checked.
constexpr Duration kCheckInterval = seconds(10);
// While queued tasks are still being launched, a trial may be extended by up to this multiple of
// the scenario's duration.
constexpr std::int64_t kCatchUpFactor = 4;

class MemorySink final : public Sink {
 public:
  void write(std::string_view bytes) override { bytes_ += bytes; }
  [[nodiscard]] std::string take() { return std::move(bytes_); }

 private:
  std::string bytes_;
};

Duration longest_failover(const Scenario& scenario) {
  Duration longest;
  for (const FrameworkSpec& framework : scenario.frameworks) {
    longest = std::max(longest, framework.failover_timeout);
  }
  return longest;
}

std::vector<FaultSpec::Kind> kinds_before(Duration end, const std::vector<FaultSpec>& faults) {
  std::vector<FaultSpec::Kind> kinds;
  for (const FaultSpec& fault : faults) {
    if (fault.at < end) kinds.push_back(fault.kind);
  }
  std::sort(kinds.begin(), kinds.end());
  kinds.erase(std::unique(kinds.begin(), kinds.end()), kinds.end());
  return kinds;
}

std::vector<std::string> hit_probes() {
  std::vector<std::string> names;
  for (const Probe& probe : probes()) {
    if (probe.hit) names.emplace_back(probe.name);
  }
  std::sort(names.begin(), names.end());
  return names;
}

// Returns the last events about the subject of `failure`. This runs the scenario a second time,
// because the subject is known only after the first run has failed.
std::string events_about(const std::string& failure, const Scenario& scenario, Duration lasted) {
  Census census(framework_count(scenario));
  SubjectEvents events(failure);
  World world(scenario, census,
              {.seed = scenario.seed,
               .observer = &events,
               .thorough = true,
               .look_interval = kCheckInterval});
  events.watch(world);
  world.run_until(world.start() + lasted);
  return events.text();
}

Trial rerun(const Scenario& scenario, Duration lasted, const TrialBegan& began) {
  Census census(framework_count(scenario));
  World world(scenario, census, {.seed = scenario.seed, .look_interval = kCheckInterval});
  if (began) began(world.dispatcher());
  world.run_until(world.start() + lasted);
  return {.seed = scenario.seed,
          .digest = world.dispatcher().digest().hex(),
          .events = world.dispatcher().events(),
          .simulated = world.now() - world.start()};
}

bool is_custom(const FrameworkSpec& framework) {
  return !framework.policy.empty() && !framework.runs_services() && framework.count > 0;
}

std::vector<std::string> idle_policies(const Scenario& scenario, const Census& census) {
  std::vector<std::string> idle;
  std::uint32_t index = 0;
  for (const FrameworkSpec& framework : scenario.frameworks) {
    std::uint64_t tasks = 0;
    for (std::uint32_t i = 0; i < framework.count; ++i) tasks += census.of(index++).submitted;
    if (is_custom(framework) && tasks == 0) idle.push_back(framework.name);
  }
  return idle;
}

// Waits for the cluster to recover. A long queue of tasks is not a failure as long as it makes
// progress. So the wait is repeated, at most until `end`, as long as a task is launched in each
// period of length `bound`.
void await_recovery(Recovery& recovery, const World& world, const Census& census, Duration bound,
                    Time end) {
  const auto launched = [&] { return census.total().ended() + census.total().running; };
  for (;;) {
    const std::uint64_t before = launched();
    recovery.wait(std::min(world.now() + bound, end));
    const bool moves = census.total().pending > 0 && launched() > before;
    if (recovery.has_agreed() || !moves || world.now() >= end || world.over()) return;
  }
}

// Adds to the trial's result the final disagreement between the components, if there is one, and
// the missed and excused goals.
void add_recovery(const Recovery& recovery, const std::string& disagreement, Duration waited,
                  Trial& trial) {
  using enum Recovery::JudgedGoal::Status;
  const std::string when = std::to_string(waited / seconds(1)) + " s after the last fault healed: ";
  std::vector<std::string> missed;
  for (const Recovery::JudgedGoal& goal : recovery.goals()) {
    if (goal.status == Excused) trial.excused_goals.push_back(goal.expr);
    if (goal.status != Missed) continue;
    missed.push_back(when + "the goal '" + goal.expr + "' is missed; the value is " + goal.value);
  }
  // If the components had agreed and the trial continued only for a goal, a final disagreement is
  // ignored, because the trial can end between a launch and its status update.
  const bool in_passing = recovery.has_agreed() && !missed.empty();
  if (!disagreement.empty() && !in_passing) trial.failures.push_back(when + disagreement);
  trial.only_misses_goals = trial.failures.empty() && !missed.empty();
  trial.failures.insert(trial.failures.end(), missed.begin(), missed.end());
}

}  // namespace

std::vector<FaultSpec> faults_of(const TrialRequest& request) {
  const Scenario& scenario = request.scenario;
  std::vector<FaultSpec> faults = scenario.faults;
  auto drawn = draw_faults(scenario, request.kinds, {}, *scenario.duration, scenario.seed);
  std::move(drawn.begin(), drawn.end(), std::back_inserter(faults));
  return faults;
}

Trial run_trial(const TrialRequest& request, const TrialBegan& began) {
  Scenario scenario = request.scenario;
  scenario.faults = faults_of(request);
  add_other_work(scenario);
  const Duration healed = *scenario.duration;
  const Duration bound = liveness_bound(scenario);
  const Duration end = healed + bound + healed * kCatchUpFactor;
  scenario.duration = std::max(end, healed + bound + longest_failover(scenario));
  if (request.known) return rerun(scenario, *request.known, began);

  reset_probes();
  Census census(framework_count(scenario));
  Views views;
  MemorySink memory;
  const std::string configuration = request.recorded ? encode_scenario(scenario) : "";
  Recorder recorder(memory, {.seed = scenario.seed, .configuration = configuration});
  World world(scenario, census,
              {.seed = scenario.seed,
               .observer = request.recorded ? &recorder : nullptr,
               .checker = &views,
               .thorough = true,
               .look_interval = kCheckInterval});
  if (began) began(world.dispatcher());

  world.run_until(world.start() + healed);
  const auto goals = parse_goals(scenario);
  Recovery recovery(world, census, views, goals.value_or(std::vector<Goal>{}));
  await_recovery(recovery, world, census, bound, world.start() + end);
  if (std::ranges::any_of(scenario.frameworks, is_custom)) recovery.hold(world.now() + bound);
  Trial trial{.seed = scenario.seed,
              .digest = world.dispatcher().digest().hex(),
              .events = world.dispatcher().events(),
              .simulated = world.now() - world.start(),
              .failures = world.violations(),
              .kinds = kinds_before(healed, scenario.faults),
              .probes = hit_probes(),
              .shortfalls = world.shortfalls(),
              .idle_policies = idle_policies(scenario, census)};
  if (request.recorded) {
    recorder.end(world.dispatcher());
    trial.history = memory.take();
  }
  if (!goals) trial.failures.push_back(goals.error().message);
  add_recovery(recovery, views.disagreement(world), trial.simulated - healed, trial);
  // A missed goal gets no list of events, because the last events do not explain a goal that has
  // been missed for a long time.
  if (request.told && !trial.failures.empty() && !trial.only_misses_goals) {
    trial.last_events = events_about(trial.failures.front(), scenario, trial.simulated);
  }
  return trial;
}

}  // namespace meseta
