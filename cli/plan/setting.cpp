#include "cli/plan/setting.hpp"

#include <algorithm>
#include <numeric>

#include "cli/plan/agent_selection.hpp"
#include "cli/trials/trial.hpp"

namespace meseta::cli::planning {

namespace {

constexpr std::uint64_t kSizedAgentsMax = 1'000'000;

}  // namespace

std::vector<Flag> Setting::flags() {
  return {{.name = "class",
           .value = "NAME",
           .help = "Class of agents whose number to find. With the wildcards * and ?, all matching "
                   "classes get the same number.",
           .standard = "the only class"},
          {.name = "setting",
           .value = "PATH",
           .help = "Setting whose value to find, with a path as for --set. In PATH=TEXT, the value "
                   "replaces {} in the text.",
           .standard = "none"},
          {.name = "min",
           .value = "VALUE",
           .help = "Lowest value to try: a number, a duration or a percentage.",
           .standard = "0 for --class if other agents remain, else one step"},
          {.name = "max",
           .value = "VALUE",
           .help = "Highest value to try. Required for settings other than numbers of agents.",
           .standard = "ten times the agents of the class, at least 100"},
          {.name = "step",
           .value = "VALUE",
           .help = "Distance between two values.",
           .standard = "1, or the last decimal or unit of the bounds"},
          {.name = "largest",
           .help = "Find the largest value instead of the smallest, such as that of a load."}};
}

Result<Setting> Setting::read(const Question& question, const Flags& flags) {
  Setting setting(question);
  setting.goals_ = flags.all("goal");
  setting.largest_ = flags.has("largest");
  Result<void> read = setting.read_name(flags);
  if (read) read = setting.read_range(flags);
  if (!read) return tl::unexpected(read.error());
  return setting;
}

Result<void> Setting::read_name(const Flags& flags) {
  const Scenario& scenario = question_->plan.scenario;
  const auto path = flags.get("setting");
  if (path && flags.has("class")) return refuse("--class and --setting: expected only one of them");
  if (!path && !flags.has("class") && scenario.cluster.size() > 1) {
    return refuse("the scenario has several classes of agents; expected --class " +
                  scenario.cluster.front().name + ", --class '*' for all, or --setting PATH");
  }
  std::string pattern = flags.get("class").value_or(scenario.cluster.front().name);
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
  if (!classes) return path ? Result<void>() : tl::unexpected(classes.error());
  for (const std::uint32_t one : *classes) {
    present_ = std::max(present_, scenario.cluster[one].count);
  }
  // `--set` cannot change a class that comes from a trace. Such a class has names.
  const auto is_listed = [&](auto one) { return !scenario.cluster[one].agent_names.empty(); };
  if (!path || std::ranges::any_of(*classes, is_listed)) classes_ = *std::move(classes);
  return {};
}

Result<void> Setting::read_range(const Flags& flags) {
  ValueRange::Texts texts{flags.get("min"), flags.get("max").value_or(""), flags.get("step")};
  if (!counts_agents_ && !flags.has("max")) {
    return refuse("missing --max; expected the highest value of " + name_ + " to try");
  }
  if (counts_agents_) {
    const Scenario& scenario = question_->plan.scenario;
    std::uint64_t others = classes_.empty() ? 0 : agent_count(scenario);
    for (const std::uint32_t one : classes_) others -= scenario.cluster[one].count;
    const std::uint64_t most =
        (kSizedAgentsMax - others) / std::max<std::size_t>(classes_.size(), 1);
    std::uint64_t max = std::max<std::uint64_t>(100, 10ULL * present_);
    for (const std::string name : {"min", "max", "step"}) {
      const auto text = flags.get(name);
      if (!text) continue;
      const auto number = parse_number("--" + name, *text, others > 0 ? 0 : 1, most);
      if (!number) return tl::unexpected(number.error());
      if (name == "min") max = std::max(max, 10 * *number);
    }
    if (!flags.has("max")) texts.max = std::to_string(std::min(max, most));
    if (!texts.min && others > 0) texts.min = "0";
  }
  return ValueRange::parse(texts).map([this](const ValueRange& range) { range_ = range; });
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
  if (auto added = add_goals(*plan, goals_); !added) return tl::unexpected(added.error());
  return plan;
}

}  // namespace meseta::cli::planning
