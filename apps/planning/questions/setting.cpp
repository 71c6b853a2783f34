#include "planning/questions/setting.hpp"

#include <algorithm>
#include <numeric>

#include "engine/base/try.hpp"
#include "planning/questions/agent_selection.hpp"
#include "planning/trials/trial.hpp"
#include "text/flag_value.hpp"

namespace meseta::planning {

namespace {

constexpr std::uint64_t kSizedAgentsMax = 1'000'000;

}  // namespace

Result<Setting> Setting::read(const Question& question, const Options& options) {
  Setting setting(question);
  setting.goals_ = options.goals;
  setting.largest_ = options.largest;
  Result<void> read = setting.read_name(options);
  if (read) read = setting.read_range(options);
  TRY(read);
  return setting;
}

Result<void> Setting::read_name(const Options& options) {
  const Scenario& scenario = question_->plan.scenario;
  const auto& path = options.path;
  if (path && options.of_class) return refuse("--class and --setting: expected only one of them");
  if (!path && !options.of_class && scenario.cluster.size() > 1) {
    return refuse("the scenario has several classes of agents; expected --class " +
                  scenario.cluster.front().name + ", --class '*' for all, or --setting PATH");
  }
  std::string pattern = options.of_class.value_or(scenario.cluster.front().name);
  name_ = "cluster." + pattern + ".count";
  if (path) {
    const std::size_t equals = path->find('=');
    name_ = path->substr(0, equals);
    if (equals != std::string::npos) form_ = path->substr(equals + 1);
    if (name_.empty() || form_.find("{}") == std::string::npos) {
      return invalid_value("--setting", *path, "PATH, or PATH=TEXT with {} in the text");
    }
    if (!name_.starts_with("cluster") || !name_.ends_with(".count") || form_ != "{}") return {};
    const std::size_t first = std::string_view("cluster.").size();
    const std::size_t end = name_.rfind('.');
    pattern = end > first ? name_.substr(first, end - first) : "*";
  }
  counts_agents_ = true;
  auto classes = classes_matching(scenario, pattern);
  if (!classes) return path ? Result<void>() : std::unexpected(classes.error());
  for (const std::uint32_t one : *classes) {
    present_ = std::max(present_, scenario.cluster[one].count);
  }
  // An override cannot change a class that comes from a trace, so such a class must be resized
  // directly. It is recognized by its list of agent names.
  const auto is_listed = [&](auto one) { return !scenario.cluster[one].agent_names.empty(); };
  if (!path || std::ranges::any_of(*classes, is_listed)) classes_ = *std::move(classes);
  return {};
}

Result<void> Setting::read_range(const Options& options) {
  ValueRange::Texts texts{options.min, options.max.value_or(""), options.step};
  if (!counts_agents_ && !options.max) {
    return refuse("missing --max; expected the highest value of " + name_ + " to try");
  }
  if (counts_agents_) {
    const Scenario& scenario = question_->plan.scenario;
    std::uint64_t others = classes_.empty() ? 0 : agent_count(scenario);
    for (const std::uint32_t one : classes_) others -= scenario.cluster[one].count;
    const std::uint64_t most =
        (kSizedAgentsMax - others) / std::max<std::size_t>(classes_.size(), 1);
    std::uint64_t max = std::max<std::uint64_t>(100, 10ULL * present_);
    for (const auto& [flag, text] :
         {std::pair<std::string, std::optional<std::string>>{"--min", options.min},
          {"--max", options.max},
          {"--step", options.step}}) {
      if (!text) continue;
      const auto number = parse_number(flag, *text, others > 0 ? 0 : 1, most);
      TRY(number);
      if (flag == "--min") max = std::max(max, 10 * *number);
    }
    if (!options.max) texts.max = std::to_string(std::min(max, most));
    if (!texts.min && others > 0) texts.min = "0";
  }
  return ValueRange::parse(texts).transform([this](const ValueRange& range) { range_ = range; });
}

std::optional<std::int64_t> Setting::guess() const {
  if (!counts_agents_) return std::nullopt;
  const std::int64_t index = std::clamp<std::int64_t>(
      (present_ * std::int64_t{1000} - range_.min) / range_.step, 0, range_.last());
  return largest_ ? range_.last() - index : index;
}

std::string Setting::assignment(std::int64_t index) const {
  std::string form = form_;
  for (std::size_t at = 0; (at = form.find("{}", at)) != std::string::npos;) {
    form.replace(at, 2, text(index));
  }
  return name_ + "=" + form;
}

Result<RunPlan> Setting::plan(std::int64_t index) const {
  if (!classes_.empty()) {
    RunPlan plan = question_->plan;
    for (const std::uint32_t one : classes_) {
      resize_class(plan.scenario, one, static_cast<std::uint32_t>(value(index) / 1000));
    }
    plan.again += " --set '" + assignment(index) + "'";
    return plan;
  }
  std::vector<std::string> overrides = question_->overrides;
  overrides.push_back(assignment(index));
  auto plan = plan_trial(question_->plan.scenario_path, overrides);
  if (!plan) return plan;
  TRY(add_goals(*plan, goals_));
  return plan;
}

}  // namespace meseta::planning
