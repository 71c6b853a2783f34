// Judge is the FrameworkObserver that finds the mistakes of the external frameworks that one
// command runs. It records Observations, and check_rules() tests them against the rules. The caller
// uses it in two rounds:
//
//     1. command_started(), faults, begin_review(), then verdict() until it returns a value
//     2. if no mistake was found: stream_ended(), wait for `settle`, then verdict() again
//
// The first round is called the review. It judges the framework without ending its stream, because
// a new subscription makes a framework reconcile and clears its filters, which hides many mistakes.
//
// The judge follows three principles:
//
// 1. A framework is blamed only for what it could have known or done.
// 2. A suspected mistake counts only after the framework has had time to correct it. It does not
//    count if it began after the deadline, which is the first call of verdict() in a round.
// 3. The consequences of a mistake are not reported as further mistakes.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "harness/judge/finding.hpp"
#include "harness/observer/framework_observer.hpp"
#include "model/results/external_figures.hpp"
#include "model/results/outages.hpp"
#include "model/scenario/scenario.hpp"
#include "planning/run/stopwatch.hpp"

namespace meseta::harness {

struct Observations;

// Returns the goals of the scenario, which was read from `path`. Returns an error for a goal that a
// Judge cannot evaluate, such as one that depends on the machine's speed.
[[nodiscard]] Result<std::vector<Goal>> judged_goals(const std::string& path,
                                                     const Scenario& scenario);

struct Verdict {
  std::vector<Finding> findings;  // The findings, with the root cause first and warnings last.
  // If the trial tested nothing, and so does not pass even without a mistake, the reason. Otherwise
  // empty.
  std::string untested_reason;
  // If no task has run, a message that says so, even if a fault is the cause. Otherwise empty.
  std::string idle_reason;
  std::string
      declined_offers;  // A description of the offers that the framework received and declined.
  // True if the command exited with an error, or called TEARDOWN after a fault with work
  // unfinished.
  bool abandoned = false;
};

class Judge final : public FrameworkObserver {
 public:
  struct Options {
    // Returns the real time, minus the delays that a busy machine has caused.
    std::function<Time()> clock;
    Duration settle = seconds(20);
    std::vector<Goal> goals = {};  // The goals, as returned by judged_goals().
    // Returns the results of the goals for which is_external() is false. If there are such goals,
    // it is called at the deadline of each round.
    std::function<std::vector<GoalResult>()> cluster_goals = {};
    // The maximum number of tasks that the judge tracks at one time.
    std::size_t tasks_max = 1'000'000;
    bool shares_cluster = false;  // True if the scenario also has simulated frameworks.
    bool has_faults = true;
    // Returns the elapsed real time, including delays from a busy machine. The framework's own
    // pauses follow this clock, so it is used to measure the rate of calls.
    std::function<Duration()> elapsed = [watch = planning::Stopwatch()] { return watch.elapsed(); };
    // The values of external.real_addresses and external.real_executors in the scenario.
    bool real_addresses = false;
    bool real_executors = false;
    // The number of tasks that should be running. If it is above 0, outages are measured from the
    // start of the scenario until `duration`. `simulated` returns the simulated time since that
    // start.
    std::uint32_t wanted_tasks = 0;
    Duration duration = {};
    std::function<Duration()> simulated = {};
  };
  struct Exit {
    int status = 0;
    int signal = 0;  // The signal that killed the command, or 0 if the command exited normally.
  };

  explicit Judge(Options options);
  ~Judge() override;

  void command_started();
  void command_killed();  // Records that a fault has killed the command.
  // Records that the command has ended without being killed by a fault. This cancels a running
  // review.
  void command_exited(Exit exit);
  // Begins the review, in which the framework is judged without ending its stream. Call this when
  // all faults have healed. No suspected mistake counts until `settle` has passed.
  void begin_review();
  // Begins the second round of judging, and ends the review if there was one. Call this just before
  // the frameworks' streams are ended.
  void stream_ended();
  // If ending the streams would make the master remove a framework, begins the last round with the
  // streams left open, in place of stream_ended(), and returns true. Otherwise does nothing and
  // returns false.
  [[nodiscard]] bool keep_streams_open();

  // Returns the verdict, or nothing if a suspected mistake is too recent to count. In that case,
  // let the cluster run and call again in about 250 ms. A verdict is returned at most 2 * `settle`
  // + 2 s after the first call.
  //
  // The first call of a round sets the deadline. In a review, make that call when the goals hold or
  // the time for them has run out. Otherwise make it `settle` after stream_ended(), or after
  // command_exited().
  [[nodiscard]] std::optional<Verdict> verdict();

  [[nodiscard]] std::uint64_t tasks_launched() const;
  [[nodiscard]] std::uint64_t tasks_finished() const;
  // Returns the outages that were measured during the scenario's duration. Until that duration has
  // passed, the result is empty.
  [[nodiscard]] Outage outage() const;
  // Returns true if all goals are known to hold now. Goals that are not external are evaluated only
  // at the deadline, so the result is false if there are any.
  [[nodiscard]] bool meets_goals() const;
  // Returns true if the goals must not be judged in this review. This is the case after a message
  // was silently lost, because the framework need not recover from that until it subscribes again.
  [[nodiscard]] bool excuses_goals() const;

  void on_call(const Connection& from, const Body& call, Fate fate) override;
  void on_refusal(unsigned status, std::string_view why) override;
  void on_event(const Connection& to, const Body& event, Fate fate) override;
  void on_disconnect(const Connection& connection) override;
  void on_task_state(const Task& task, TaskState state) override;
  void on_fault(std::string_view what, std::string_view hostname) override;

 private:
  Time now();
  // Evaluates an external goal with the current figures.
  [[nodiscard]] GoalResult result_of(const Goal& goal) const;
  void check_goals();
  // Starts a new round of judging: clears the deadline, the goal results and each framework's
  // `back` time.
  void start_round();

  Options options_;
  Time now_;
  // The number of running tasks over time. Its times are relative to the start of the scenario.
  Headcount headcount_;
  mutable std::optional<Outage> outage_;  // Caches the result of outage() once it is final.
  std::unique_ptr<Observations> observations_;
};

}  // namespace meseta::harness
