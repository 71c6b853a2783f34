// JudgeBench plays a framework and its cluster for a Judge.
#pragma once

#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

#include "engine/event/bodies.hpp"
#include "harness/judge/judge.hpp"

namespace meseta::harness::judging {

inline constexpr auto kLost = FrameworkObserver::Fate::Lost;
inline constexpr auto kArrives = FrameworkObserver::Fate::Arrives;
inline constexpr AgentId kAgent{1, 1, {}};
using State = TaskState;

// The command has started and subscribed.
class JudgeBench {
 public:
  explicit JudgeBench(const std::string& goal = "", std::size_t tasks_max = 1'000,
                      bool shared = false)
      : judge({.clock = [this] { return now_; },
               .goals = goal.empty() ? std::vector<Goal>{} : std::vector{*parse_goal(goal, {})},
               .cluster_goals =
                   [goal] {
                     return std::vector<GoalResult>{{goal, Measure::count(3), false}};
                   },
               .tasks_max = tasks_max,
               .shares_cluster = shared,
               .elapsed = [this] { return now_ - Time{} + stalled; },
               .wanted_tasks = 2,
               .duration = seconds(100),
               .simulated = [this] { return now_ - (Time{} + hours(1)); }}) {
    judge.command_started();
    subscribe();
  }

  template <class T>
  void call(T body, FrameworkObserver::Fate fate = kArrives) {
    judge.on_call(link, bodies_.make(std::move(body)), fate);
  }
  template <class T>
  void event(T body, FrameworkObserver::Fate fate = kArrives) {
    judge.on_event(link, bodies_.make(std::move(body)), fate);
  }
  void wait(Duration span) { now_ = now_ + span; }
  void subscribe(std::uint32_t id = 1, FrameworkObserver::Fate answer = kArrives,
                 Duration failover = hours(1), bool checkpoint = true) {
    link = {.number = link.number + 1, .framework = {1, id, {}}};
    call(Subscribe{.framework = link.framework,
                   .info = make_ref<FrameworkInfo>(
                       FrameworkInfo{.failover_timeout = failover, .checkpoint = checkpoint})});
    event(Subscribed{link.framework}, answer);
  }
  void launch(const std::string& id, FrameworkObserver::Fate fate = kArrives) {
    call(launch_on({}, {make_ref<TaskInfo>(TaskInfo{.name = Text(id)})}), fate);
  }
  void is(const std::string& id, State state, const char* host = "a-1") {
    judge.on_task_state({link.framework, Text(id), host}, state);
  }
  void tell(const std::string& id, State state, std::uint64_t uuid = 0,
            FrameworkObserver::Fate fate = kArrives) {
    event(UpdateForward{{.framework = link.framework,
                         .agent = kAgent,
                         .task = Text(id),
                         .uuid = {0, uuid},
                         .state = state}},
          fate);
  }
  void ack(const std::string& id, std::uint64_t uuid, FrameworkObserver::Fate fate = kArrives) {
    call(Ack{kAgent, Text(id), {0, uuid}}, fate);
  }
  void ask(const std::string& id) { call(Reconcile{{{Text(id), kAgent}}}); }
  void run(const std::string& id) {
    launch(id);
    is(id, State::Running);
    tell(id, State::Running, 1);
    ack(id, 1);
  }
  void finish(const std::string& id) {
    is(id, State::Finished);
    tell(id, State::Finished, 2);
    ack(id, 2);
  }
  // The faults have healed, and the verdict is asked for at once.
  void review() {
    wait(seconds(10));
    judge.begin_review();
    deadline_ = now_;
  }
  void end_stream() {
    wait(seconds(10));
    judge.stream_ended();
    judge.on_disconnect(link);
    deadline_ = now_ + seconds(20);
  }
  void come_back(std::uint32_t id = 1) {
    end_stream();
    wait(seconds(1));
    subscribe(id);
  }
  void cut_stream() {
    judge.on_fault("its stream breaks", "");
    judge.on_disconnect({.number = link.number, .framework = link.framework, .was_cut_off = true});
  }
  void restart() {
    judge.command_killed();
    judge.on_disconnect(link);
    judge.command_started();
  }
  void exit(Judge::Exit how) {
    judge.on_disconnect(link);
    judge.command_exited(how);
  }

  // The rules of the verdict, with a `?` after each warning.
  std::string rules(const std::function<void()>& meanwhile = [] {}) {
    now_ = std::max(now_, deadline_);
    for (const Time last = now_ + seconds(42); now_ <= last; wait(milliseconds(250)), meanwhile()) {
      const auto given = judge.verdict();
      if (!given) continue;
      verdict = *given;
      findings = given->findings;
      std::string all = given->untested_reason.empty() ? "" : "untested";
      for (const Finding& one : findings)
        all += (all.empty() ? "" : " ") + one.rule + (one.warning ? "?" : "");
      return all;
    }
    return "no verdict";
  }
  void expect(const std::string& expected, const std::string& advice) {
    ASSERT_EQ(rules(), expected);
    EXPECT_NE(findings[0].repair.find(advice), std::string::npos) << findings[0].repair;
  }

  Judge judge;
  FrameworkObserver::Connection link;
  Verdict verdict;
  std::vector<Finding> findings;
  Duration stalled;  // What a busy machine has taken.

 private:
  Bodies bodies_;
  Time now_ = Time{} + hours(1);
  Time deadline_;
};

}  // namespace meseta::harness::judging
