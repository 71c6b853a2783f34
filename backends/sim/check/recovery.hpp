// Recovery judges whether a simulated cluster has recovered after its faults have healed.
//
//     ---- faults ----| look --- look --- look --- ... ---| deadline
//
// The cluster is examined at regular intervals, called looks. It has recovered at the first look at
// which the master, the agents and the frameworks agree (see Views), and all goals about the
// current tasks are met. Goals about the whole course of the run, such as a latency or the number
// of lost tasks, are not judged, because any fault can make a correct cluster miss them.
//
// A custom policy can be correct at one moment and wrong at the next, for example when an old timer
// expires. So hold() keeps examining the cluster after it has recovered, and a goal that stops
// being met during that time counts as missed.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "backends/sim/check/views.hpp"
#include "model/results/goals.hpp"

namespace meseta {

// The interval at which a run is examined after its faults have healed.
inline constexpr Duration kRecoveryCheckInterval = seconds(10);

// The reason that is shown when a goal is excused in one run, although the goal is normally judged.
inline constexpr const char* kExcusedByRemoval = "the master removed a framework after a fault";

// Returns why the goal cannot be judged under faults, or an empty string if it can.
[[nodiscard]] std::string why_not_judged(const Goal& goal);

// Parses the goals of the scenario. Returns the first invalid goal and its problem as the error.
[[nodiscard]] Result<std::vector<Goal>> parse_goals(const Scenario& scenario);

class Recovery {
 public:
  struct JudgedGoal {
    // A goal is Excused if it is missed for the reason kExcusedByRemoval.
    enum class Status : std::uint8_t { Met, Missed, Excused, NotJudged };

    std::string expr;
    Status status = Status::NotJudged;
    std::string value;  // The value of the goal's figure. Empty if the status is NotJudged.
    // The reason why the goal was not judged or was excused. Empty if the goal is met or missed.
    std::string why_not;
  };

  // The world, the census and `views` must outlive this object. `views` must be a checker of that
  // world.
  Recovery(World& world, const Census& census, const Views& views, std::vector<Goal> goals);

  // Runs the world until it has recovered, or until `deadline`. If a framework has ended, the wait
  // for agreement may continue past `deadline` until the end of the run, because that framework's
  // tasks stay until its failover timeout expires.
  void wait(Time deadline);
  // If the world has recovered, runs it for eleven more minutes and then calls wait(). During that
  // time, a goal counts as missed if it is unmet for more than a minute although none of its tasks
  // has finished or failed.
  void hold(Time deadline);
  // Returns true if the master, the agents and the frameworks have agreed at least once during
  // wait().
  [[nodiscard]] bool has_agreed() const { return has_agreed_; }
  // Judges all goals at the current time, and returns the results in the order of the goals.
  [[nodiscard]] std::vector<JudgedGoal> goals() const;

 private:
  // The last time at which a goal was seen to be met, and the result of ended_tasks() for the goal
  // at that time.
  struct Watch {
    Time met_at;
    std::uint64_t ended_tasks = 0;
  };

  [[nodiscard]] JudgedGoal judge(const Goal& goal, const Summary& present) const;
  [[nodiscard]] Summary present_figures() const;
  [[nodiscard]] bool waits_for_goal() const;
  [[nodiscard]] bool any_framework_ended() const;
  [[nodiscard]] std::uint64_t ended_tasks(const Goal& goal) const;
  void record_lapses(std::vector<Watch>& watches);

  World& world_;
  const Census& census_;
  const Views& views_;
  std::vector<Goal> goals_;
  // The goals that stopped being met during hold(). Maps each goal's expression to a text with its
  // value and the time.
  std::map<std::string, std::string> lapses_;
  bool has_agreed_ = false;
};

}  // namespace meseta
