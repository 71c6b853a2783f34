// Keeper is a policy that keeps three tasks running, and can be given one typical mistake.
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <stdexcept>
#include <string>
#include <vector>

#include "engine/resources/text_form.hpp"
#include "engine/scheduler/policy.hpp"
#include "model/workload/invariants.hpp"
#include "model/workload/task_script.hpp"
#include "model/workload/wants_tasks.hpp"
#include "testing/scenario.hpp"

namespace meseta::test {

enum class Mistake : std::uint8_t {
  None,
  LaunchesNothing,
  LaunchesInvalidTasks,
  NeverReplaces,
  IgnoresFailed,
  LeavesReplacedTasks,
  ClaimsOnlyRunning,
  ForgetsOnRestart,
  ThrowsOnUnknownTask,
  ViolatesAfterLoss,
  LaunchesOneMoreLate,
  StopsTheClock,
  TearsDownEarly,
};

class Keeper final : public SchedulerPolicy, public Invariants, public WantsTasks {
 public:
  static constexpr std::size_t kWanted = 3;

  // Each task ends after `runs`, or never if that is 0.
  explicit Keeper(Mistake mistake = Mistake::None, Duration runs = {})
      : WantsTasks(kWanted), mistake_(mistake), runs_(runs) {}

  void started(Time now, Calls& calls) override {
    if (mistake_ == Mistake::ForgetsOnRestart) tasks_.clear();
    if (mistake_ == Mistake::StopsTheClock) calls.wake(now + minutes(1));
  }

  void woken(Time now, Calls& calls) override { calls.wake(now); }

  void offered(std::span<const Offer> offers, Time now, Calls& calls) override {
    // The extra task runs from the ninth to the twelfth minute.
    const bool wants_more = mistake_ == Mistake::LaunchesOneMoreLate && now > Time{} + minutes(9) &&
                            launched_ == kWanted;
    if (mistake_ == Mistake::LaunchesOneMoreLate && now > Time{} + minutes(12) &&
        tasks_.size() > kWanted) {
      calls.kill(tasks_.begin()->first, tasks_.begin()->second.agent);
    }
    for (const Offer& offer : offers) {
      const std::size_t has = mistake_ == Mistake::NeverReplaces ? launched_ : tasks_.size();
      if ((has >= kWanted && launched_ >= kWanted + (wants_more ? 1 : 0)) ||
          mistake_ == Mistake::LaunchesNothing || !offer.resources.contains(each_)) {
        calls.decline({.offers = {offer.id}});
        continue;
      }
      const Text name("task-" + std::to_string(++launched_));
      tasks_[name] = {.agent = offer.agent};
      TaskInfo task{.name = name, .agent = offer.agent, .resources = make_ref(each_)};
      if (runs_ > Duration{}) task.payload = encode({.runs = runs_});
      if (mistake_ == Mistake::LaunchesInvalidTasks) {
        task.resources = make_ref(*parse_resources("cpus:1000"));
      }
      calls.accept(launch_on({offer.id}, {make_ref(task)}));
    }
  }

  void update(const StatusUpdate& status, Time /*now*/, Calls& calls) override {
    if (mistake_ == Mistake::TearsDownEarly && status.state == TaskState::Finished)
      calls.teardown();
    if (mistake_ == Mistake::IgnoresFailed && status.state == TaskState::Failed) return;
    if (is_terminal(status.state) || status.state == TaskState::Unreachable ||
        status.state == TaskState::Unknown) {
      lost_ += tasks_.erase(status.task);
    } else if (tasks_.contains(status.task)) {
      tasks_[status.task].runs = true;
    } else if (mistake_ == Mistake::ThrowsOnUnknownTask) {
      throw std::out_of_range("no such task");
    } else if (mistake_ != Mistake::LeavesReplacedTasks && mistake_ != Mistake::ForgetsOnRestart) {
      calls.kill(status.task, status.agent);
    }
  }

  [[nodiscard]] std::vector<Reconcile::Claim> claims() const override {
    std::vector<Reconcile::Claim> claims;
    for (const auto& [name, task] : tasks_) {
      if (task.runs || mistake_ != Mistake::ClaimsOnlyRunning) claims.push_back({name, task.agent});
    }
    return claims;
  }

  [[nodiscard]] std::string violated() const override {
    return mistake_ == Mistake::ViolatesAfterLoss && lost_ > 0 ? "a task was lost" : "";
  }

  [[nodiscard]] std::size_t launched() const { return launched_; }

 private:
  struct Task {
    AgentId agent;
    bool runs = false;
  };

  Mistake mistake_;
  Duration runs_;
  Resources each_ = *parse_resources("cpus:1;mem:100");
  std::map<Text, Task> tasks_;
  std::size_t launched_ = 0;
  std::size_t lost_ = 0;
};

inline constexpr const char* kThreeRun = "tasks.running == 3";

// Returns a scenario in which the first agent is cut off for so long that its task is replaced.
inline Scenario with_partition() {
  return {.faults = {{.kind = Fault::Kind::CutOff,
                      .at = seconds(30),
                      .heal = minutes(2),
                      .agents = "agent-0000"}},
          .goals = {kThreeRun}};
}

}  // namespace meseta::test
