// FrameworkTrial is one run of an external framework against a ServedCluster, with a given list of
// faults.
//
//     start --> subscribe --> faults --> all healed --> stream is ended --settle--> verdict
//
// Each trial has its own process, port and folder.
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

// The settings that all trials of a check share. The durations are in real time.
struct FrameworkTrialOptions {
  std::vector<std::string> command;
  std::int64_t speed_milli = 1'000;
  // How long the command may take to subscribe after each start.
  Duration start_timeout = seconds(60);
  Duration settle = seconds(20);
  // The maximum number of parallel trials. Fewer run while the machine is short of CPU or memory.
  std::uint32_t jobs = 64;
  bool restart = false;  // If true, the command is restarted when it fails, as under a supervisor.
  // The ZooKeeper URL from --zk, if any. Each trial gets its own path below it.
  std::optional<StoreUrl> zookeeper;
};

struct FrameworkTrial {
  std::uint64_t seed = 1;
  // The scenario, which must have a duration. It includes all faults of the trial.
  Scenario scenario;
  // True for the extra run without faults. It runs in parallel with the trial of the same seed, so
  // its command gets MESETA_SEED=0.
  bool is_baseline = false;
};

[[nodiscard]] inline bool has_faults(const Scenario& scenario) {
  return !scenario.faults.empty() || !scenario.external.faults.empty();
}

struct TrialOutcome {
  // The reason why the trial has no verdict, such as a command that cannot be started. Empty if
  // there is a verdict.
  std::string error;
  std::vector<Finding> findings;  // The findings, with the root cause first and warnings last.
  // The faults that occurred, as indexes into ExternalSpec::faults.
  std::vector<std::uint32_t> injected;
  std::string output;       // The last part of the command's output.
  std::uint64_t tasks = 0;  // The number of tasks that the framework launched.
  std::uint64_t events = 0;
  Duration simulated;
  Duration elapsed;
  // True if no task has run. See Verdict for this field and the next two.
  bool idle = false;
  bool abandoned = false;
  std::string declined_offers;
  // The availability of the framework's tasks, in millionths. Negative if it was not measured.
  std::int64_t availability_millionths = -1;
  Duration longest_outage;
};

struct TrialQueue {
  // Called whenever another trial can start. Returns the trial, or nothing if there is none at the
  // moment. It is called again later, because `done` may add trials.
  std::function<std::optional<FrameworkTrial>()> next;
  // Called when a trial has ended. `number` is its position among the trials that `next` has
  // returned, from 0. Return false to stop all other trials.
  std::function<bool(std::uint64_t number, TrialOutcome outcome)> done;
  // If set, this is called several times a second.
  std::function<void()> tick;
  // If set, this is called once if the command of the first trial is slow to subscribe.
  std::function<void(const std::string& what)> warn;
};

// Runs trials in parallel until none is running and the queue has no more. No process or folder of
// a trial is left behind. SIGINT, SIGTERM and SIGHUP stop all trials, and the function then returns
// an error. The calling process must have no other threads, because this function forks.
[[nodiscard]] Result<void> run_trials(const FrameworkTrialOptions& options,
                                      const TrialQueue& queue);

}  // namespace meseta::harness
