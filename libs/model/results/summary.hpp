// Summary holds the result of a run as plain numbers. The command line prints it as text or JSON,
// and goals are checked against it.
//
// docs/reference/results.md defines each figure. A mean over time covers the run from start to end.
// fields.hpp lists all fields with their names and units.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "engine/base/digest.hpp"
#include "engine/base/int128.hpp"
#include "engine/base/time.hpp"
#include "model/results/counts.hpp"
#include "model/results/job_summary.hpp"
#include "model/results/measure.hpp"
#include "model/results/quantiles.hpp"
#include "model/results/waits.hpp"

namespace meseta {

// The fraction of the cluster's resources that tasks used, averaged over time.
struct Utilization {
  Fraction cpus;
  Fraction mem;
  Fraction gpus;

  friend bool operator==(const Utilization&, const Utilization&) = default;
};

// The use of individual GPU cards. `allocated_max` is the largest fraction of the total GPU
// capacity that was in use at one time. `fragmentation` is the fraction of the free GPU capacity
// that was on partly used cards, averaged over time.
struct GpuUse {
  // The GPU time used by tasks that have ended, in thousandths of a card-second.
  std::int64_t seconds_milli = 0;
  Fraction allocated_max;
  Fraction allocated_end;
  Fraction fragmentation;

  friend bool operator==(const GpuUse&, const GpuUse&) = default;
};

// The time that the cluster needed to recover from the loss of its leader. If the leader was lost
// several times, this describes the last failover.
struct FailoverSummary {
  bool happened = false;  // True if a failover took place and was complete by the end of the run.
  Duration wall;
  Duration simulated;
  std::uint64_t reregistered = 0;  // The number of agents that reregistered.
  std::uint64_t reconciled = 0;    // The number of tasks that were reconciled.

  friend bool operator==(const FailoverSummary&, const FailoverSummary&) = default;
};

// Figures about the time in which service instances should have run, but did not run on any agent.
struct Outage {
  // The number of instances in the measured services. If it is 0, there is nothing to measure.
  std::uint64_t instances = 0;
  // The total outage time of all instances, in thousandths of a second.
  std::int64_t seconds_milli = 0;
  Duration longest;   // The longest outage of any one instance.
  Duration recovery;  // The longest time until all instances of a service ran again.
  // The total outage time of all instances, in nanoseconds and without rounding.
  Int128 missing_ns = 0;
  // The time for which each instance should have run, summed over all instances.
  Int128 wanted_ns = 0;
  // True if a service has `instances: all`. The wanted number of instances of such a service
  // changes over time and is not recorded.
  bool wanted_unknown = false;

  // Returns the fraction of the wanted time in which the instances ran. The fraction is rounded
  // down, so that rounding never makes a run meet a goal.
  [[nodiscard]] Measure availability() const;

  friend bool operator==(const Outage&, const Outage&) = default;
};

// The number of preempted tasks, and the work that was lost with them.
struct Preemptions {
  std::uint64_t tasks = 0;
  std::uint64_t for_loans = 0;  // The number of tasks that were preempted to take back a loan.
  std::int64_t cpu_seconds_milli = 0;
  std::int64_t gpu_seconds_milli = 0;
  // The lost CPU time as a fraction of the cluster's capacity over the whole run, as in
  // Utilization.
  Fraction cpus;
  Fraction gpus;

  friend bool operator==(const Preemptions&, const Preemptions&) = default;
};

struct FrameworkSummary {
  std::string name;
  std::string role;
  Fraction dominant_share;  // The framework's dominant share, averaged over time.
  TaskCounts tasks;
  // The time from a task's submission until the framework handled the task's RUNNING update.
  Spread launch_latency;
  Spread waiting;  // The time from a task's submission until its placement on an agent.
  Outage outage;
  // The reason why the master removed or refused the framework. Empty if neither happened.
  std::string removed;
  JobSummary jobs;
  Preemptions preemptions = {};

  friend bool operator==(const FrameworkSummary&, const FrameworkSummary&) = default;
};

// The results for one service from a services file. An instance counts as running while it runs on
// an agent.
struct ServiceSummary {
  std::string name;
  // The state that `meseta ps` would show at the end of the run. The same holds for `version` and
  // `detail`.
  std::string state;
  std::uint64_t version = 0;
  std::string detail;
  // The number of wanted instances at the end of the run. `running` also refers to the end.
  std::uint64_t wanted = 0;
  std::uint64_t running = 0;
  // The lowest number of running instances since all wanted instances first ran.
  std::uint64_t fewest = 0;
  std::uint64_t most = 0;
  Outage outage;

  friend bool operator==(const ServiceSummary&, const ServiceSummary&) = default;
};

struct GoalResult {
  std::string expr;
  Measure value;
  bool met = false;
  // The reason why the goal could not be measured, and so was missed. Empty if `value` decides
  // whether the goal is met.
  std::string why_unmeasured = {};

  friend bool operator==(const GoalResult&, const GoalResult&) = default;
};

// The cost of the agents, in millionths of the currency. The costs in `roles` and `idle` add up to
// `total`.
struct Money {
  struct RoleCost {
    std::string role;
    Int128 total = 0;

    friend bool operator==(const RoleCost&, const RoleCost&) = default;
  };

  bool priced = false;  // False if the scenario has no prices.
  std::string currency;
  Int128 monthly = 0;
  Int128 total = 0;  // The cost for the duration of the run.
  Int128 idle = 0;
  std::uint64_t unpriced_agents = 0;
  std::vector<RoleCost> roles;
  std::vector<std::string> unpriced_classes;

  friend bool operator==(const Money&, const Money&) = default;
};

// Compares the simulation with the real cluster, for the jobs whose waiting times are recorded in a
// trace. Fields without the prefix `simulated_` describe the real cluster.
struct RecordedFigures {
  std::uint64_t jobs = 0;  // The number of compared jobs. If it is 0, there is nothing to compare.
  Spread waiting;
  Spread simulated_waiting;  // The simulated waiting times of the jobs that `waiting` covers.
  Utilization utilization;
  Utilization simulated_utilization;
  Duration makespan;
  Duration simulated_makespan;

  friend bool operator==(const RecordedFigures&, const RecordedFigures&) = default;
};

// The waiting times of the jobs of one Slurm account or QOS.
struct GroupWaits {
  std::string name;
  Spread waiting;
  Spread recorded;   // The waiting times that the trace recorded, for the jobs that have one.
  Spread simulated;  // The simulated waiting times of the jobs that have a recorded waiting time.
  std::uint64_t limited = 0;  // The number of jobs that had to wait because of a limit.

  friend bool operator==(const GroupWaits&, const GroupWaits&) = default;
};

// The jobs whose start was delayed by one Slurm limit.
struct LimitWaits {
  std::string limit;
  std::vector<std::string> jobs;
  Duration mean;  // The mean time that these jobs waited because of the limit.

  friend bool operator==(const LimitWaits&, const LimitWaits&) = default;
};

// How far the mean waiting time in a simulation of the unchanged scenario is from the mean waiting
// time recorded in its trace.
struct ReplayError {
  std::uint64_t jobs = 0;  // The number of compared jobs, or 0 if the error was not measured.
  Duration recorded;
  Duration simulated;
  // The absolute error of each account's mean waiting time, averaged over the accounts and weighted
  // by their numbers of jobs.
  Duration error;

  friend bool operator==(const ReplayError&, const ReplayError&) = default;
};

// The longest chain of jobs in which each job depends on the previous one. No cluster can run the
// workload in less time than this chain takes.
struct CriticalPath {
  std::uint64_t jobs = 0;  // The number of jobs in the chain, or 0 if no job depends on another.
  std::vector<std::string> names;  // The names of the first jobs in the chain.
  Duration length;
  Duration makespan;
  // True if all jobs have ended. Otherwise `makespan` covers only the time until the end of the
  // run.
  bool complete = false;

  friend bool operator==(const CriticalPath&, const CriticalPath&) = default;
};

// A property of the real cluster that the imported scenario lacks. It is copied from an ImportLoss.
struct LossSummary {
  std::string what;
  std::uint64_t tasks = 0;
  std::uint64_t agents = 0;
  std::string error_direction;

  friend bool operator==(const LossSummary&, const LossSummary&) = default;
};

struct Summary {
  std::string scenario;
  std::uint64_t seed = 0;
  std::string backend;
  Digest digest;
  std::uint64_t events = 0;
  Duration simulated;  // The simulated time. On a real cluster, it is the duration of the run.
  Duration wall;
  std::uint64_t peak_rss_bytes = 0;
  std::uint64_t agents = 0;
  std::uint64_t frameworks = 0;
  TaskCounts tasks;
  std::vector<MessageCount> messages;
  OfferCounts offers;
  CallCounts calls;
  std::uint64_t decisions = 0;  // The total number of offers, accepts and declines.
  Spread launch_latency;
  Spread waiting;
  Outage outage;
  Utilization utilization;
  GpuUse gpu;
  FailoverSummary failover;
  std::vector<FrameworkSummary> frameworks_detail;
  std::uint64_t waited = 0;  // The number of tasks that had to wait for an agent.
  // All tasks that had to wait, grouped by reason, with the most common reason first.
  std::vector<WaitGroup> waited_for;
  // Details about the tasks that had to wait, or about a random sample of them. Tasks that were
  // never placed come first.
  std::vector<WaitReport> waits;
  // True if the run ended because the waiting tasks are never offered enough resources.
  bool stuck = false;
  std::vector<GoalResult> goals;
  std::vector<std::string> violations;
  // Warnings about conditions that can make the figures misleading.
  std::vector<std::string> warnings;
  std::vector<ServiceSummary> services;
  JobSummary jobs;
  bool preempts = false;  // True if the scenario enables `policy.preemption`.
  Preemptions preemptions = {};
  Money money = {};
  RecordedFigures recorded = {};
  CriticalPath critical_path = {};
  std::vector<LossSummary> losses = {};
  // The waiting times by account. `accounts`, `qos` and `limits` each list the entries with the
  // most jobs first.
  std::vector<GroupWaits> accounts = {};
  std::vector<GroupWaits> qos = {};
  std::vector<LimitWaits> limits = {};
  ReplayError replay = {};

  friend bool operator==(const Summary&, const Summary&) = default;
};

// Pairs each message count with the name of its message type. `sent_by_kind` is indexed by Kind,
// and the result keeps that order.
std::vector<MessageCount> message_counts(std::span<const std::uint64_t> sent_by_kind);

}  // namespace meseta
