#include "backends/sim/check/trial.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "backends/sim/check/subject_events.hpp"
#include "backends/sim/check/views.hpp"
#include "backends/sim/checkers/liveness.hpp"
#include "backends/sim/faults/draw.hpp"
#include "engine/base/probe.hpp"
#include "engine/loop/recorder.hpp"
#include "model/scenario/other_work.hpp"

namespace meseta {

namespace {

// Interval of checks of the components' tables and, after the last fault has healed, of Views.
constexpr Duration kLookInterval = seconds(10);

class Memory final : public Sink {
 public:
  void write(std::string_view bytes) override { bytes_ += bytes; }
  [[nodiscard]] std::string take() { return std::move(bytes_); }

 private:
  std::string bytes_;
};

// A framework that was refused for good, for example for calling too fast, leaves its tasks running
// until its failover timeout.
bool any_framework_ended(const World& world) {
  for (std::uint32_t i = 0; i < world.cast().count(Boot::Role::Scheduler); ++i) {
    const Driver* const driver = world.scheduler(i);
    if (driver != nullptr && driver->ended()) return true;
  }
  return false;
}

Duration longest_failover(const Scenario& scenario) {
  Duration longest;
  for (const FrameworkSpec& framework : scenario.frameworks) {
    longest = std::max(longest, framework.failover_timeout);
  }
  return longest;
}

// Empty as soon as all agree. They must by `by`, or before the end of the run if a framework ended.
std::string wait_for_agreement(World& world, const Views& views, Time by) {
  std::string disagreement = views.disagreement(world);
  while (!disagreement.empty() && !world.over() &&
         (world.now() < by || any_framework_ended(world))) {
    world.run_until(world.now() + kLookInterval);
    disagreement = views.disagreement(world);
  }
  return disagreement;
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

// Runs the scenario again, as only its failure says which events matter.
std::string events_about(const std::string& failure, const Scenario& scenario, Duration lasted) {
  Census census(framework_count(scenario));
  SubjectEvents events(failure);
  World world(scenario, census,
              {.seed = scenario.seed,
               .observer = &events,
               .thorough = true,
               .look_interval = kLookInterval});
  events.watch(world);
  world.run_until(world.start() + lasted);
  return events.text();
}

Trial repeated(const Scenario& scenario, Duration lasted, const TrialBegan& began) {
  Census census(framework_count(scenario));
  World world(scenario, census, {.seed = scenario.seed, .look_interval = kLookInterval});
  if (began) began(world.dispatcher());
  world.run_until(world.start() + lasted);
  return {.seed = scenario.seed,
          .digest = world.dispatcher().digest().hex(),
          .events = world.dispatcher().events(),
          .simulated = world.now() - world.start()};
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
  scenario.duration = healed + bound + longest_failover(scenario);
  if (request.known) return repeated(scenario, *request.known, began);

  reset_probes();
  Census census(framework_count(scenario));
  Views views;
  Memory memory;
  const std::string configuration = request.recorded ? encode_scenario(scenario) : "";
  Recorder recorder(memory, {.seed = scenario.seed, .configuration = configuration});
  World world(scenario, census,
              {.seed = scenario.seed,
               .observer = request.recorded ? &recorder : nullptr,
               .checker = &views,
               .thorough = true,
               .look_interval = kLookInterval});
  if (began) began(world.dispatcher());

  world.run_until(world.start() + healed);
  const std::string disagreement = wait_for_agreement(world, views, world.now() + bound);
  Trial trial{.seed = scenario.seed,
              .digest = world.dispatcher().digest().hex(),
              .events = world.dispatcher().events(),
              .simulated = world.now() - world.start(),
              .failures = world.violations(),
              .kinds = kinds_before(healed, scenario.faults),
              .probes = hit_probes(),
              .shortfalls = world.shortfalls()};
  if (request.recorded) {
    recorder.end(world.dispatcher());
    trial.history = memory.take();
  }
  if (!disagreement.empty()) {
    trial.failures.push_back(std::to_string((trial.simulated - healed) / seconds(1)) +
                             " s after the last fault healed: " + disagreement);
  }
  if (request.told && !trial.failures.empty()) {
    trial.last_events = events_about(trial.failures.front(), scenario, trial.simulated);
  }
  return trial;
}

}  // namespace meseta
