// run_trial() runs a scenario once, with additional faults that are drawn from its seed.
//
//     0 --- faults, drawn from the seed ---> the scenario's duration: all faults heal
//       --- liveness ---> within liveness_bound() a master leads, all agree, no framework waits,
//                         and the goals about the present tasks hold
//
// The wait for recovery is extended as long as queued tasks are still being launched. The checkers
// run during the whole trial. The result is plain data, which can be sent to another process.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "backends/sim/checkers/shortfall.hpp"
#include "engine/loop/dispatcher.hpp"
#include "model/scenario/scenario.hpp"

namespace meseta {

struct TrialRequest {
  // The scenario to run. It must have a duration, and its seed is the seed of the trial.
  Scenario scenario;
  // The kinds of faults to draw, in addition to the scenario's faults.
  std::vector<FaultSpec::Kind> kinds;
  // If true, the result includes the last events about the subject of the first failure.
  bool told = false;
  bool recorded = false;  // If true, the result includes the history of the run.
  bool apart = false;     // If true, the trial runs in a separate process.
  // If the trial has run before, the simulated time that it took. The trial is then repeated only
  // to compute its digest, without the thorough checkers. Like the seed, this value differs for
  // each trial, so it is sent separately and is not in visit_fields().
  std::optional<Duration> known;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("scenario", self.scenario);
    v("kinds", self.kinds);
    v("told", self.told);
    v("recorded", self.recorded);
    v("apart", self.apart);
  }
};

struct Trial {
  std::uint64_t seed = 0;
  std::string digest;
  std::uint64_t events = 0;
  Duration simulated;
  // A description of each failure. Empty if the cluster passed the trial.
  std::vector<std::string> failures;
  std::vector<FaultSpec::Kind> kinds;  // The kinds of the faults that began.
  // The names of the PROBE points in the code that the run reached.
  std::vector<std::string> probes;
  // The last events about the subject of the first failure. Empty unless TrialRequest::told is set.
  std::string last_events;
  std::string history;  // The recorded history. Empty unless TrialRequest::recorded is set.
  // The shortfalls of the scenario's services, as ShortfallMeter measured them.
  std::vector<Shortfall> shortfalls = {};
  // The goals that were not judged because the master removed a framework after a fault.
  std::vector<std::string> excused_goals = {};
  bool only_misses_goals = false;  // True if there are failures, and each is a missed goal.
  // The names of the frameworks with a custom policy that submitted no task.
  std::vector<std::string> idle_policies = {};

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("seed", self.seed);
    v("digest", self.digest);
    v("events", self.events);
    v("simulated", self.simulated);
    v("failures", self.failures);
    v("kinds", self.kinds);
    v("probes", self.probes);
    v("last_events", self.last_events);
    v("history", self.history);
    v("shortfalls", self.shortfalls);
    v("excused_goals", self.excused_goals);
    v("only_misses_goals", self.only_misses_goals);
    v("idle_policies", self.idle_policies);
  }
};

// Returns all faults of a trial: first the scenario's own faults, then the faults drawn from the
// seed.
std::vector<FaultSpec> faults_of(const TrialRequest& request);

// An optional callback that run_trial() calls before the first event. The dispatcher stays valid
// until the trial ends.
using TrialBegan = std::function<void(const Dispatcher&)>;

Trial run_trial(const TrialRequest& request, const TrialBegan& began);

}  // namespace meseta
