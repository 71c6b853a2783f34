#include "harness/tasks/task_rules.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "api/check.hpp"
#include "engine/base/try.hpp"
#include "harness/tasks/plain_command.hpp"
#include "model/reader/external_section.hpp"

namespace meseta::harness {

namespace {

constexpr Site kLatencySite{"played.latency"};
constexpr Site kStartSite{"played.start"};
constexpr Site kDurationSite{"played.duration"};
constexpr Site kFailureSite{"played.fails"};
constexpr Site kUnhealthySite{"played.unhealthy"};
constexpr Site kUnhealthyAfterSite{"played.unhealthy_after"};

Result<void> compile_task_pattern(const std::string& field, const std::string& pattern,
                                  std::unique_ptr<TextMatcher>& to) {
  if (pattern.empty()) return {};
  auto matcher = Re2Matchers(kTaskPatternLimits).compile(pattern);
  if (!matcher) return refuse(field + ": " + matcher.error().message);
  to = *std::move(matcher);
  return {};
}

}  // namespace

Result<TaskRules> TaskRules::compile(const std::vector<TaskRule>& rules, const Choices& choices) {
  TaskRules all(choices);
  for (const TaskRule& spec : rules) {
    const std::string field = "external.tasks[" + std::to_string(all.rules_.size()) + "].";
    Rule rule{.spec = spec};
    TRY(compile_task_pattern(field + "name", spec.name, rule.name));
    TRY(compile_task_pattern(field + "label", spec.label, rule.label));
    TRY(compile_task_pattern(field + "command", spec.command, rule.command));
    all.rules_.push_back(std::move(rule));
  }
  return all;
}

bool TaskRules::Rule::matches(const api::TaskWords& words) const {
  if (name && !name->matches(words.name)) return false;
  if (command && !command->matches(words.command)) return false;
  return !label || std::any_of(words.labels.begin(), words.labels.end(), [&](const auto& one) {
    return label->matches(one.first + "=" + one.second);
  });
}

TaskBehavior TaskRules::default_behavior() {
  return {.start = choices_.between(milliseconds(1), milliseconds(5), kLatencySite, 0,
                                    default_draws_++)};
}

TaskBehavior TaskRules::behavior_of(const TaskInfo& task, const api::TaskWords& words) {
  for (std::size_t index = 0; index < rules_.size(); ++index) {
    if (rules_[index].matches(words)) return behavior_by_rule(index);
  }
  TaskBehavior play = default_behavior();
  if (const auto plain = task.command ? read_plain_command(words.command) : std::nullopt) {
    play.run_time = plain->run_time;
    play.exit_code = plain->exit_code;
  }
  return play;
}

std::vector<ExecutorSends> TaskRules::sends_of(const TaskInfo& task) const {
  const auto words = rules_.empty() ? std::nullopt : api::task_words(task);
  if (!words) return {};
  const auto first =
      std::ranges::find_if(rules_, [&](const Rule& rule) { return rule.matches(*words); });
  return first == rules_.end() ? std::vector<ExecutorSends>() : first->spec.sends;
}

TaskBehavior TaskRules::behavior_by_rule(std::size_t index) {
  const TaskRule& rule = rules_[index].spec;
  const std::uint64_t ordinal = rules_[index].matched++;
  const auto drawn = [&](const Distribution& from, Site site) {
    return std::min(draw(from, choices_, site, index, ordinal), PlainCommand::kRunTimeMax);
  };
  TaskBehavior play = default_behavior();
  play.by_rule = true;
  if (rule.start) play.start = drawn(*rule.start, kStartSite);
  if (rule.duration) play.run_time = drawn(*rule.duration, kDurationSite);
  if (choices_.happens(rule.failures_per_million, kFailureSite, index, ordinal)) {
    play.run_time = play.run_time.value_or(TaskBehavior::kDefaultRunTime);
    play.exit_code = 1;
  }
  if (choices_.happens(rule.unhealthy_per_million, kUnhealthySite, index, ordinal)) {
    play.unhealthy_after = drawn(rule.unhealthy_after, kUnhealthyAfterSite);
  }
  return play;
}

std::optional<std::int32_t> simulated_check(const TaskInfo& task, CheckPurpose purpose,
                                            bool healthy) {
  const CheckTerms& settings = task.supervision->check(purpose);
  if (settings.kind == CheckKind::Http) return healthy ? 200 : 503;
  if (settings.kind == CheckKind::Tcp) return healthy ? 1 : 0;
  if (!healthy) return 1;
  const auto check = api::check_of(task, purpose);
  if (!check || !check->command.shell) return 0;
  const auto plain = read_plain_command(check->command.argv.back());
  if (!plain) return 0;
  if (settings.timeout > Duration{} && plain->run_time > settings.timeout) return std::nullopt;
  return plain->exit_code;
}

}  // namespace meseta::harness
