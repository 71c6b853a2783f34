// Recovery is the rule by which a run is judged after its faults have healed.
//
//     ---- faults ----| look --- look --- look --- ... ---| deadline
//
// The cluster has recovered at the first look at which master, agents and frameworks agree (Views)
// and all goals about the present tasks hold. Goals about the course of the run, such as a latency
// or the number of lost tasks, are not judged, because any fault can make a correct cluster miss
// them.
//
// A custom policy can be right at one moment and wrong at the next, for example when an old timer
// expires. So hold() goes on looking, and a goal that lapses meanwhile is missed.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "backends/sim/check/views.hpp"
#include "model/results/goals.hpp"

namespace meseta {

// The interval at which a run is examined after its faults have healed.
inline constexpr Duration kRecoveryLookInterval = seconds(10);

// Why a goal that is judged otherwise is left out in one run.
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
    std::string value;    // The value of the goal's figure. Empty if the status is NotJudged.
    std::string why_not;  // Empty if the goal is met or missed.
  };

  // The world, its census and the views, which watch the world, must outlive this object.
  Recovery(World& world, const Census& census, const Views& views, std::vector<Goal> goals);

  // Runs the world until it has recovered, or until `deadline`. If a framework has ended, agreement
  // can take until the end of the run, because its tasks stay until its failover timeout.
  void wait(Time deadline);
  // Runs a world that has recovered for eleven more minutes, and then waits as wait() does. A goal
  // lapses if it is missed for a minute although none of its tasks has finished or failed.
  void hold(Time deadline);
  // Returns true if all views have agreed at some look of wait().
  [[nodiscard]] bool has_agreed() const { return has_agreed_; }
  // Judges all goals at the present time, in their order.
  [[nodiscard]] std::vector<JudgedGoal> goals() const;

 private:
  // The latest look at which a goal was met, and the result of own_ends() at that look.
  struct Watch {
    Time met_at;
    std::uint64_t own_ends = 0;
  };

  [[nodiscard]] JudgedGoal judge(const Goal& goal, const Summary& present) const;
  [[nodiscard]] Summary present_figures() const;
  [[nodiscard]] bool waits_for_goal() const;
  [[nodiscard]] bool any_framework_ended() const;
  [[nodiscard]] std::uint64_t own_ends(const Goal& goal) const;
  void note_lapses(std::vector<Watch>& watches);

  World& world_;
  const Census& census_;
  const Views& views_;
  std::vector<Goal> goals_;
  std::map<std::string, std::string> lapses_;  // The value and the time, by goal.
  bool has_agreed_ = false;
};

}  // namespace meseta
