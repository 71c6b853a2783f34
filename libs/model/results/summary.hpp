// Summary is the result of a run, as plain numbers. The command line prints it as text or JSON, and
// goals refer to it.
//
// docs/reference/results.md defines each figure. Means over time are from the start to the end of
// the run. fields.hpp lists all fields with their names and units.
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

// Part of all resources that tasks used, as a mean over time.
struct Utilization {
  Fraction cpus;
  Fraction mem;
  Fraction gpus;

  friend bool operator==(const Utilization&, const Utilization&) = default;
};

// Use of single GPU cards. `allocated_max` is the largest part of all cards that was used at the
// same time. `fragmentation` is the part of the free capacity on partly used cards, as a mean over
// time.
struct GpuUse {
  std::int64_t seconds_milli = 0;  // Card seconds of ended tasks, in thousandths.
  Fraction allocated_max;
  Fraction allocated_end;
  Fraction fragmentation;

  friend bool operator==(const GpuUse&, const GpuUse&) = default;
};

// Time that the cluster needed to recover from the loss of a leader. Of several losses, the last
// one.
struct FailoverSummary {
  bool happened = false;  // False also if it was not complete at the end of the run.
  Duration wall;
  Duration simulated;
  std::uint64_t reregistered = 0;  // Number of agents.
  std::uint64_t reconciled = 0;    // Number of tasks.

  friend bool operator==(const FailoverSummary&, const FailoverSummary&) = default;
};

// When instances of services did not run on any agent, although their service had started.
struct Outage {
  std::uint64_t instances = 0;     // Of all services. 0: there is nothing to measure.
  std::int64_t seconds_milli = 0;  // Sum over all instances, in thousandths of a second.
  Duration longest;                // The longest time without a single instance.
  Duration recovery;               // The longest time until all instances of a service ran again.
  Int128 missing_ns = 0;           // The exact form of `seconds_milli`.
  Int128 wanted_ns = 0;  // The time in which each instance should have run, summed over all.
  // True if a service has `instances: all`. Its wanted number over time is not recorded.
  bool wanted_unknown = false;

  // Returns the part of the wanted time in which instances ran. It is rounded down, so that a run
  // never meets a goal by rounding.
  [[nodiscard]] Measure availability() const;

  friend bool operator==(const Outage&, const Outage&) = default;
};

// The tasks that preemption has ended, and the work that they had done.
struct Preemptions {
  std::uint64_t tasks = 0;
  std::uint64_t for_loans = 0;  // A part of these.
  std::int64_t cpu_seconds_milli = 0;
  std::int64_t gpu_seconds_milli = 0;
  Fraction cpus;  // Of the whole cluster and the whole run, like Utilization.
  Fraction gpus;

  friend bool operator==(const Preemptions&, const Preemptions&) = default;
};

struct FrameworkSummary {
  std::string name;
  std::string role;
  Fraction dominant_share;  // Mean over time.
  TaskCounts tasks;
  Spread launch_latency;  // From submission until the framework handled RUNNING.
  Spread waiting;         // From submission to placement.
  Outage outage;
  std::string removed;  // Why the master removed or refused the framework. Empty: it did not.
  JobSummary jobs;
  Preemptions preemptions = {};

  friend bool operator==(const FrameworkSummary&, const FrameworkSummary&) = default;
};

// A service of a services file. An instance counts while it runs on an agent.
struct ServiceSummary {
  std::string name;
  std::string state;  // As `meseta ps` would show it at the end, with `version` and `detail`.
  std::uint64_t version = 0;
  std::string detail;
  std::uint64_t wanted = 0;  // At the end, like `running`.
  std::uint64_t running = 0;
  std::uint64_t fewest = 0;  // After all have run for the first time.
  std::uint64_t most = 0;
  Outage outage;

  friend bool operator==(const ServiceSummary&, const ServiceSummary&) = default;
};

struct GoalResult {
  std::string expr;
  Measure value;
  bool met = false;
  std::string why_unmeasured = {};  // Empty if the value decides whether the goal is met.

  friend bool operator==(const GoalResult&, const GoalResult&) = default;
};

// What the agents cost, in millionths of the currency. The roles and `idle` add up to `total`.
struct Money {
  struct OfRole {
    std::string role;
    Int128 total = 0;

    friend bool operator==(const OfRole&, const OfRole&) = default;
  };

  bool priced = false;  // If not, the scenario has no prices.
  std::string currency;
  Int128 monthly = 0;
  Int128 total = 0;  // For the time of the run.
  Int128 idle = 0;
  std::uint64_t unpriced_agents = 0;
  std::vector<OfRole> roles;
  std::vector<std::string> unpriced_classes;

  friend bool operator==(const Money&, const Money&) = default;
};

// What the real cluster did with the jobs whose waits a trace has recorded.
struct RecordedFigures {
  std::uint64_t jobs = 0;  // 0: there is nothing to compare.
  Spread waiting;
  Spread simulated_waiting;  // Of the same jobs.
  Utilization utilization;
  Utilization simulated_utilization;
  Duration makespan;
  Duration simulated_makespan;

  friend bool operator==(const RecordedFigures&, const RecordedFigures&) = default;
};

// The waits of the jobs of one account or QOS.
struct GroupWaits {
  std::string name;
  Spread waiting;
  Spread recorded;            // Of those with a recorded wait.
  Spread simulated;           // Of the same jobs.
  std::uint64_t limited = 0;  // Jobs that have waited for a limit.

  friend bool operator==(const GroupWaits&, const GroupWaits&) = default;
};

// The jobs that one limit of Slurm has kept from starting.
struct LimitWaits {
  std::string limit;
  std::vector<std::string> jobs;
  Duration mean;  // Of their waits for it.

  friend bool operator==(const LimitWaits&, const LimitWaits&) = default;
};

// How far the mean wait of a scenario without changes is from that of its log.
struct ReplayError {
  std::uint64_t jobs = 0;  // 0: it was not measured.
  Duration recorded;
  Duration simulated;
  Duration error;  // The mean over the jobs of the error of their accounts, without signs.

  friend bool operator==(const ReplayError&, const ReplayError&) = default;
};

// The longest chain of jobs that wait for each other. No cluster runs all of them in less time.
struct CriticalPath {
  std::uint64_t jobs = 0;          // 0: no job waits for another.
  std::vector<std::string> names;  // Of the first of them.
  Duration length;
  Duration makespan;
  bool complete = false;  // All jobs have ended. If not, `makespan` is only the time so far.

  friend bool operator==(const CriticalPath&, const CriticalPath&) = default;
};

// An ImportLoss of the scenario.
struct LossSummary {
  std::string what;
  std::uint64_t tasks = 0;
  std::uint64_t agents = 0;
  std::string errs;

  friend bool operator==(const LossSummary&, const LossSummary&) = default;
};

struct Summary {
  std::string scenario;
  std::uint64_t seed = 0;
  std::string backend;
  Digest digest;
  std::uint64_t events = 0;
  Duration simulated;  // In a real cluster: the duration of the run.
  Duration wall;
  std::uint64_t peak_rss_bytes = 0;
  std::uint64_t agents = 0;
  std::uint64_t frameworks = 0;
  TaskCounts tasks;
  std::vector<MessageCount> messages;
  OfferCounts offers;
  CallCounts calls;
  std::uint64_t decisions = 0;  // Offers, accepts and declines.
  Spread launch_latency;
  Spread waiting;
  Outage outage;
  Utilization utilization;
  GpuUse gpu;
  FailoverSummary failover;
  std::vector<FrameworkSummary> frameworks_detail;
  std::uint64_t waited = 0;           // Number of tasks that had to wait for an agent.
  std::vector<WaitGroup> waited_for;  // All of them by reason, the most common first.
  std::vector<WaitReport> waits;      // All or a random sample, those that were never placed first.
  bool stuck = false;  // The run ended because the tasks that wait are offered too little.
  std::vector<GoalResult> goals;
  std::vector<std::string> violations;
  std::vector<std::string> warnings;  // What makes the figures misleading.
  std::vector<ServiceSummary> services;
  JobSummary jobs;
  bool preempts = false;  // The scenario has `policy.preemption`.
  Preemptions preemptions = {};
  Money money = {};
  RecordedFigures recorded = {};
  CriticalPath critical_path = {};
  std::vector<LossSummary> losses = {};
  std::vector<GroupWaits> accounts = {};  // Those with the most jobs first, like the next two.
  std::vector<GroupWaits> qos = {};
  std::vector<LimitWaits> limits = {};
  ReplayError replay = {};

  friend bool operator==(const Summary&, const Summary&) = default;
};

// Makes named counts from a count for each kind of message, in the same order.
std::vector<MessageCount> message_counts(std::span<const std::uint64_t> sent_by_kind);

}  // namespace meseta
