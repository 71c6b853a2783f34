// FrameworkTrial is one run of an external framework against a served cluster, with given faults.
//
//     start --> it subscribes --> faults --> all have healed --> its stream ends --settle-->
//     verdict
//
// Each trial has a process, a port and a folder of its own.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "backends/linux/io/coordination/store_url.hpp"
#include "engine/base/result.hpp"
#include "harness/judge/finding.hpp"
#include "model/scenario/scenario.hpp"

namespace meseta::harness {

// Durations are in real time.
struct TrialTerms {
  std::vector<std::string> command;
  std::int64_t speed_milli = 1'000;
  Duration start_timeout = seconds(60);  // From a start of the command until it subscribes.
  Duration settle = seconds(20);
  std::uint32_t jobs = 64;  // At most. Fewer run while the machine is short of time or memory.
  bool restart = false;     // Start the command again when it fails, as a supervisor does.
  std::optional<StoreUrl> zookeeper;  // Each trial gets a path below it.
};

struct FrameworkTrial {
  std::uint64_t seed = 1;
  Scenario scenario;  // With a duration, and all faults of the trial.
  // It runs beside the trial of the same seed, so its command gets 0 as MESETA_SEED.
  bool extra = false;
};

[[nodiscard]] inline bool has_faults(const Scenario& scenario) {
  return !scenario.faults.empty() || !scenario.external.faults.empty();
}

struct TrialOutcome {
  // Why there is no verdict, such as a command that cannot be started. Else empty.
  std::string error;
  std::vector<Finding> findings;      // The most telling one first.
  std::vector<std::uint32_t> struck;  // Those of ExternalSpec::faults that happened.
  std::string output;                 // The end of what the command has printed.
  std::uint64_t tasks = 0;            // That it has launched.
  std::uint64_t events = 0;
  Duration simulated;
  Duration took;
  // See Verdict.
  bool idle = false;
  bool gave_up = false;
  std::string declined;
  std::int64_t availability_millionths = -1;  // Negative if it was not measured.
  Duration longest_outage;
};

struct TrialQueue {
  // Called whenever a trial can start. No value: there is none now. `done` may add some.
  std::function<std::optional<FrameworkTrial>()> next;
  // `number` counts the trials of `next`, from 0. False: end all others.
  std::function<bool(std::uint64_t number, TrialOutcome outcome)> done;
  // Optional. Called several times a second.
  std::function<void()> tick;
  // Optional. Called once if the first command is slow to subscribe.
  std::function<void(const std::string& what)> warn;
};

// Runs trials side by side, until none runs and there is no next one. Nothing is left of them.
// SIGINT, SIGTERM and SIGHUP end all trials, and the result is an error. The process must have no
// other threads, as it forks.
[[nodiscard]] Result<void> run_trials(const TrialTerms& terms, const TrialQueue& queue);

}  // namespace meseta::harness
