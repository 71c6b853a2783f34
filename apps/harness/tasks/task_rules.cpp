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

constexpr Site kPlayLatency{"played.latency"};
constexpr Site kPlayStart{"played.start"};
constexpr Site kPlayDuration{"played.duration"};
constexpr Site kPlayFails{"played.fails"};
constexpr Site kPlayUnhealthy{"played.unhealthy"};
constexpr Site kPlayUnhealthyAfter{"played.unhealthy_after"};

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
  for (const TaskRule& terms : rules) {
    const std::string field = "external.tasks[" + std::to_string(all.rules_.size()) + "].";
    Rule rule{.terms = terms};
    TRY(compile_task_pattern(field + "name", terms.name, rule.name));
    TRY(compile_task_pattern(field + "label", terms.label, rule.label));
    TRY(compile_task_pattern(field + "command", terms.command, rule.command));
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

TaskPlay TaskRules::default_play() {
  return {.start = choices_.between(milliseconds(1), milliseconds(5), kPlayLatency, 0, plays_++)};
}

TaskPlay TaskRules::play_of(const TaskInfo& task, const api::TaskWords& words) {
  for (std::size_t index = 0; index < rules_.size(); ++index) {
    if (rules_[index].matches(words)) return play_by(index);
  }
  TaskPlay play = default_play();
  if (const auto plain = task.command ? read_plain_command(words.command) : std::nullopt) {
    play.runs = plain->runs;
    play.exit_code = plain->exit_code;
  }
  return play;
}

std::vector<ExecutorSends> TaskRules::sends_of(const TaskInfo& task) const {
  const auto words = rules_.empty() ? std::nullopt : api::task_words(task);
  if (!words) return {};
  const auto first =
      std::ranges::find_if(rules_, [&](const Rule& rule) { return rule.matches(*words); });
  return first == rules_.end() ? std::vector<ExecutorSends>() : first->terms.sends;
}

TaskPlay TaskRules::play_by(std::size_t index) {
  const TaskRule& rule = rules_[index].terms;
  const std::uint64_t ordinal = rules_[index].matched++;
  const auto drawn = [&](const Distribution& from, Site site) {
    return std::min(draw(from, choices_, site, index, ordinal), PlainCommand::kRunsMax);
  };
  TaskPlay play = default_play();
  play.by_rule = true;
  if (rule.start) play.start = drawn(*rule.start, kPlayStart);
  if (rule.duration) play.runs = drawn(*rule.duration, kPlayDuration);
  if (choices_.happens(rule.failures_per_million, kPlayFails, index, ordinal)) {
    play.runs = play.runs.value_or(TaskPlay::kBrief);
    play.exit_code = 1;
  }
  if (choices_.happens(rule.unhealthy_per_million, kPlayUnhealthy, index, ordinal)) {
    play.unhealthy_after = drawn(rule.unhealthy_after, kPlayUnhealthyAfter);
  }
  return play;
}

std::optional<std::int32_t> played_check(const TaskInfo& task, CheckPurpose purpose, bool healthy) {
  const CheckTerms& terms = task.supervision->check(purpose);
  if (terms.kind == CheckKind::Http) return healthy ? 200 : 503;
  if (terms.kind == CheckKind::Tcp) return healthy ? 1 : 0;
  if (!healthy) return 1;
  const auto check = api::check_of(task, purpose);
  if (!check || !check->command.shell) return 0;
  const auto plain = read_plain_command(check->command.argv.back());
  if (!plain) return 0;
  if (terms.timeout > Duration{} && plain->runs > terms.timeout) return std::nullopt;
  return plain->exit_code;
}

}  // namespace meseta::harness
