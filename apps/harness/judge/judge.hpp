// Judge is the FrameworkObserver that finds the mistakes of the external frameworks of one
// command. It keeps Observations, and check_rules() compares them with the rules.
//
//     command_started --> faults --> begin_review --> verdict, verdict, ... --> a value
//          if it has no mistake: stream_ended --settle--> verdict, verdict, ... --> a value
//
// A new subscription makes a framework reconcile and clears its filters, which hides many mistakes.
// So the review first judges what the framework does while its stream is left alone.
//
// 1. A framework is blamed only for what it could have known or done.
// 2. A suspicion counts when it is old. One that begins after the deadline does not count.
// 3. What follows from a mistake is not reported as another one.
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

// The goals of the scenario that was read from `path`. Refuses those that a Judge cannot know.
[[nodiscard]] Result<std::vector<Goal>> judged_goals(const std::string& path,
                                                     const Scenario& scenario);

struct Verdict {
  std::vector<Finding> findings;  // The root cause first, warnings last.
  std::string untested;           // Why this is no pass, although it has no mistake. Else empty.
  std::string idle;               // Why no task has run, even if a fault explains that. Else empty.
  std::string declined;           // What it has done with the offers that it has not used.
  bool gave_up = false;           // It has ended with a failure, or called TEARDOWN after a fault.
};

class Judge final : public FrameworkObserver {
 public:
  struct Options {
    std::function<Time()> clock;  // Real time, without what a busy machine has taken.
    Duration settle = seconds(20);
    std::vector<Goal> goals = {};  // From judged_goals().
    // The results of the goals that are not is_external(). Called at each deadline, if there are
    // any.
    std::function<std::vector<GoalResult>()> cluster_goals = {};
    std::size_t tasks_max = 1'000'000;  // That it follows at one time.
    bool shares_cluster = false;        // The scenario has frameworks of its own.
    bool has_faults = true;
    // The framework's pauses pass by this, however busy the machine is.
    std::function<Duration()> elapsed = [watch = planning::Stopwatch()] { return watch.elapsed(); };
    bool real_addresses = false;  // As in the scenario.
    bool real_executors = false;
    // Outages are measured if `wants` is above 0. They last from the start of the scenario until
    // `duration`, and `simulated` returns the time since that start.
    std::uint32_t wants = 0;
    Duration duration = {};
    std::function<Duration()> simulated = {};
  };
  struct Exit {
    int status = 0;
    int signal = 0;  // Not 0: it was ended by this one.
  };

  explicit Judge(Options options);
  ~Judge() override;

  void command_started();
  void command_killed();           // By a fault.
  void command_exited(Exit exit);  // By itself. That cancels a review.
  // All faults have healed. No suspicion of the review counts until `settle` has passed.
  void begin_review();
  // Ends the review, if there was one. The streams are about to be ended.
  void stream_ended();
  // Takes the place of stream_ended() if that would end a framework. Else it returns false.
  [[nodiscard]] bool spare_streams();

  // The first call is the deadline: when the goals hold or have had their time in a review,
  // `settle` after stream_ended(), or after command_exited().
  // No value: a suspicion is too young. Let the cluster run, and ask again in about 250 ms. There
  // is a value at the latest after two more `settle` and 2 s.
  [[nodiscard]] std::optional<Verdict> verdict();

  [[nodiscard]] std::uint64_t tasks_launched() const;
  [[nodiscard]] std::uint64_t tasks_finished() const;
  // Returns the outage of the scenario's duration. It has no instances until that has passed.
  [[nodiscard]] Outage outage() const;
  // Whether all goals are known to hold now. Those of the cluster are known only at the deadline.
  [[nodiscard]] bool meets_goals() const;
  // Returns true if a review cannot hold the framework to its goals. That is so after a message was
  // lost without a sign, because the framework need not make up for it until it subscribes again.
  [[nodiscard]] bool excuses_goals() const;

  void called(const Connection& from, const Body& call, Fate fate) override;
  void refused(unsigned status, std::string_view why) override;
  void told(const Connection& to, const Body& event, Fate fate) override;
  void disconnected(const Connection& connection) override;
  void task_is(const Task& task, TaskState state) override;
  void happened(std::string_view what, std::string_view hostname) override;

 private:
  Time now();
  // Judges an external goal by the present figures.
  [[nodiscard]] GoalResult result_of(const Goal& goal) const;
  void look_at_goals();
  // Forgets the deadline, and whether each framework is back.
  void start_round();

  Options options_;
  Time now_;
  Headcount headcount_;                   // Its times count from the start of the scenario.
  mutable std::optional<Outage> outage_;  // Caches the result of outage() once it is final.
  std::unique_ptr<Observations> observations_;
};

}  // namespace meseta::harness
