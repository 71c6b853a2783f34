// run_trial is one run of a scenario under faults drawn from its seed.
//
//     0 --- faults, drawn from the seed ---> the scenario's duration: all faults heal
//       --- liveness ---> within liveness_bound() a master leads, all agree, no framework waits,
//                         and the goals about the present tasks hold
//
// The wait is extended while queued tasks are still being launched.
// Checkers run all the time. The result is plain data, which can be sent to another process.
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
  Scenario scenario;  // With a duration; its seed is the trial's.
  // The kinds of faults to draw, in addition to the scenario's faults.
  std::vector<FaultSpec::Kind> kinds;
  bool told = false;      // Return the last events about the subject of the first failure.
  bool recorded = false;  // Return the history instead.
  bool apart = false;     // Run it in a process of its own.
  // Set if the trial has run before, for so long. Then it only computes the digest, and no checker
  // runs. Like the seed it differs for each trial, and is sent separately.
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
  std::vector<std::string> failures;       // Empty if the cluster survived.
  std::vector<FaultSpec::Kind> kinds;      // The kinds of the faults that began.
  std::vector<std::string> probes;         // The probes that were hit.
  std::string last_events;                 // About the first failure and up to it, if requested.
  std::string history;                     // If requested.
  std::vector<Shortfall> shortfalls = {};  // Of its services.
  // The goals that were not judged because the master removed a framework after a fault.
  std::vector<std::string> excused_goals = {};
  bool only_misses_goals = false;  // True if there are failures, and each is a missed goal.
  // The frameworks that have a custom policy, and have had no task.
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

// The faults of a trial: those of the scenario, then those drawn.
std::vector<FaultSpec> faults_of(const TrialRequest& request);

// Called before the first event, if set. The dispatcher lives as long as the trial.
using TrialBegan = std::function<void(const Dispatcher&)>;

Trial run_trial(const TrialRequest& request, const TrialBegan& began);

}  // namespace meseta
