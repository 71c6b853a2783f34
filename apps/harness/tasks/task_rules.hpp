// TaskRules holds the compiled `external.tasks` rules of a scenario, which decide how each external
// task behaves.
//
// Each random choice is keyed by the rule and by the number of tasks that the rule has matched so
// far. Task ids would not give repeatable choices, because many frameworks generate them at random.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "api/task_words.hpp"
#include "engine/constraints/text_matchers.hpp"
#include "model/scenario/external.hpp"

namespace meseta::harness {

struct TaskBehavior {
  // The running time of a task that must end, if neither a rule nor its command gives a time.
  static constexpr Duration kDefaultRunTime = seconds(1);

  Duration start;
  std::optional<Duration>
      run_time;  // How long the task runs. If unset, it runs until it is killed.
  std::optional<Duration> unhealthy_after;
  int exit_code = 0;
  bool by_rule = false;
};

class TaskRules {
 public:
  [[nodiscard]] static Result<TaskRules> compile(const std::vector<TaskRule>& rules,
                                                 const Choices& choices);

  [[nodiscard]] TaskBehavior behavior_of(const TaskInfo& task, const api::TaskWords& words);
  [[nodiscard]] std::vector<ExecutorSends> sends_of(const TaskInfo& task) const;
  // Returns the default behavior: the task starts within a few milliseconds and runs until it is
  // killed.
  [[nodiscard]] TaskBehavior default_behavior();

 private:
  struct Rule {
    TaskRule spec;
    // The patterns for the task's name, labels and command. A null pattern matches every task.
    std::unique_ptr<TextMatcher> name;
    std::unique_ptr<TextMatcher> label;
    std::unique_ptr<TextMatcher> command;
    std::uint64_t matched = 0;

    [[nodiscard]] bool matches(const api::TaskWords& words) const;
  };

  explicit TaskRules(const Choices& choices) : choices_(choices) {}
  [[nodiscard]] TaskBehavior behavior_by_rule(std::size_t index);

  Choices choices_;
  std::vector<Rule> rules_;
  std::uint64_t default_draws_ = 0;
};

// Returns the simulated result of a check of the task, encoded as in CheckResult. Returns nothing
// if the check times out.
[[nodiscard]] std::optional<std::int32_t> simulated_check(const TaskInfo& task,
                                                          CheckPurpose purpose, bool healthy);

}  // namespace meseta::harness
