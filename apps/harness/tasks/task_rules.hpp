// TaskRules are the compiled rules of a scenario, which decide what each external task does.
//
// A choice is named by the rule and the number of tasks that it has matched. Task ids would not do,
// as many frameworks make them at random.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "api/task_words.hpp"
#include "engine/constraints/text_matchers.hpp"
#include "model/scenario/external.hpp"

namespace meseta::harness {

struct TaskPlay {
  // Of a task that must end, if nothing says when.
  static constexpr Duration kBrief = seconds(1);

  Duration start;
  std::optional<Duration> runs;  // Without: until it is killed.
  std::optional<Duration> unhealthy_after;
  int exit_code = 0;
  bool by_rule = false;
};

class TaskRules {
 public:
  [[nodiscard]] static Result<TaskRules> compile(const std::vector<TaskRule>& rules,
                                                 const Choices& choices);

  [[nodiscard]] TaskPlay play_of(const TaskInfo& task, const api::TaskWords& words);
  [[nodiscard]] std::vector<ExecutorSends> sends_of(const TaskInfo& task) const;
  // It starts at once, and runs until it is killed.
  [[nodiscard]] TaskPlay default_play();

 private:
  struct Rule {
    TaskRule terms;
    // Null: any.
    std::unique_ptr<TextMatcher> name;
    std::unique_ptr<TextMatcher> label;
    std::unique_ptr<TextMatcher> command;
    std::uint64_t matched = 0;

    [[nodiscard]] bool matches(const api::TaskWords& words) const;
  };

  explicit TaskRules(const Choices& choices) : choices_(choices) {}
  [[nodiscard]] TaskPlay play_by(std::size_t index);

  Choices choices_;
  std::vector<Rule> rules_;
  std::uint64_t plays_ = 0;
};

// What a check of the task yields, as in CheckResult.
[[nodiscard]] std::optional<std::int32_t> played_check(const TaskInfo& task, CheckPurpose purpose,
                                                       bool healthy);

}  // namespace meseta::harness
