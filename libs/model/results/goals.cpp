#include "model/results/goals.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/base/closest.hpp"
#include "engine/base/int128.hpp"
#include "engine/base/number_text.hpp"
#include "engine/event/kind.hpp"
#include "engine/resources/text_cursor.hpp"
#include "model/results/external_figures.hpp"
#include "model/results/goal_value.hpp"
#include "model/results/measures.hpp"
#include "model/results/money_figures.hpp"

namespace meseta {

namespace {

constexpr std::array<std::pair<std::string_view, Goal::Op>, 6> kOps{{
    {"<", Goal::Op::Less},
    {"<=", Goal::Op::LessEqual},
    {"==", Goal::Op::Equal},
    {"!=", Goal::Op::NotEqual},
    {">=", Goal::Op::GreaterEqual},
    {">", Goal::Op::Greater},
}};

struct Token {
  std::string_view text;  // The token's text. It is empty at the end of the goal.
  std::size_t offset = 0;
};

// Tokens splits a goal into words and operators. An operator needs no spaces around it.
class Tokens {
 public:
  explicit Tokens(std::string_view expr) : expr_(expr) {}

  Token next() {
    while (at_ < expr_.size() && expr_[at_] == ' ') ++at_;
    const std::size_t start = at_;
    if (at_ == expr_.size()) return {{}, start};
    const bool sign = is_op(expr_[at_]);
    while (at_ < expr_.size() && expr_[at_] != ' ' && is_op(expr_[at_]) == sign) ++at_;
    return {expr_.substr(start, at_ - start), start};
  }

 private:
  static bool is_op(char c) { return c == '<' || c == '=' || c == '!' || c == '>'; }

  std::string_view expr_;
  std::size_t at_ = 0;
};

std::string suggestion_for(std::string_view word, std::span<const std::string> candidates,
                           const std::string& otherwise) {
  // A name that begins with the word, as `waiting.p50` begins with `wait`, is a better guess than a
  // name with a similar spelling.
  const auto longer = std::ranges::find_if(candidates, [&](const std::string& candidate) {
    return !word.empty() && candidate.starts_with(word);
  });
  const std::string_view near =
      longer != candidates.end() ? std::string_view(*longer) : closest(word, candidates);
  return near.empty() ? otherwise : "did you mean '" + std::string(near) + "'?";
}

std::unexpected<GoalProblem> problem(const Token& token, std::string message) {
  return std::unexpected<GoalProblem>(GoalProblem{token.offset, std::move(message)});
}

std::vector<NamedMeasure> all_measures() {
  const std::array<std::uint64_t, kKinds> none{};
  Summary summary;
  summary.messages = message_counts(none);
  summary.money.priced = true;
  summary.critical_path.jobs = 1;
  return measures(summary);
}

std::vector<std::string> paths_of(const std::vector<NamedMeasure>& measures) {
  std::vector<std::string> paths;
  paths.reserve(measures.size());
  for (const NamedMeasure& named : measures) paths.push_back(named.path);
  return paths;
}

std::optional<Measure> find(const std::vector<NamedMeasure>& measures, std::string_view path) {
  for (const NamedMeasure& named : measures) {
    if (named.path == path) return named.measure;
  }
  return std::nullopt;
}

std::optional<Goal::Op> find_op(std::string_view text) {
  for (const auto& [name, op] : kOps) {
    if (name == text) return op;
  }
  return std::nullopt;
}

constexpr Int128 ten_to(unsigned n) {
  Int128 power = 1;
  while (n-- > 0) power *= 10;
  return power;
}

bool holds(Goal::Op op, Int128 left, Int128 right) {
  switch (op) {
    case Goal::Op::Less:
      return left < right;
    case Goal::Op::LessEqual:
      return left <= right;
    case Goal::Op::Equal:
      return left == right;
    case Goal::Op::NotEqual:
      return left != right;
    case Goal::Op::GreaterEqual:
      return left >= right;
    case Goal::Op::Greater:
      return left > right;
  }
  return false;
}

std::optional<GoalProblem> problem_with(const Token& framework,
                                        std::span<const std::string> frameworks) {
  if (framework.text.empty()) {
    return GoalProblem{framework.offset, "there is no name after 'for'; expected a framework name"};
  }
  if (std::find(frameworks.begin(), frameworks.end(), framework.text) != frameworks.end()) {
    return std::nullopt;
  }
  return GoalProblem{
      framework.offset,
      "there is no framework " + quote_input(framework.text) + "; " +
          suggestion_for(framework.text, frameworks, "expected a framework of the scenario")};
}

// Parses the optional `for`, `from` and `to` clauses that follow a goal's value. They must appear
// in this order.
std::expected<Goal, GoalProblem> parse_scope(Tokens& tokens,
                                             std::span<const std::string> frameworks) {
  constexpr std::array<std::string_view, 3> kKeywords{"for", "from", "to"};
  Goal goal;
  const auto* next = kKeywords.begin();
  for (Token keyword = tokens.next(); !keyword.text.empty(); keyword = tokens.next()) {
    const auto* const found = std::find(next, kKeywords.end(), keyword.text);
    if (found == kKeywords.end()) {
      return problem(keyword, "unexpected " + quote_input(keyword.text) +
                                  "; expected 'for FRAMEWORK', then 'from TIME', then 'to TIME'");
    }
    next = found + 1;
    const Token value = tokens.next();
    if (keyword.text == "for") {
      if (auto wrong = problem_with(value, frameworks)) return std::unexpected(std::move(*wrong));
      goal.framework = std::string(value.text);
      continue;
    }
    const auto time = parse_duration(value.text);
    if (!time || (keyword.text == "to" && *time <= goal.from.ns)) {
      return problem(value, "invalid time " + quote_input(value.text) + " after " +
                                quote_input(keyword.text) + "; expected a duration such as 10m" +
                                (time ? ", later than the 'from' time" : ""));
    }
    (keyword.text == "to" ? goal.to.emplace() : goal.from) = Duration{*time};
  }
  return goal;
}

// Returns true if the figure at `path` can be measured for a period given with `from` and `to`, and
// not only for the whole run.
bool supports_period(std::string_view path) {
  if (path == "tasks.running_max") return false;
  const auto begins = [path](std::string_view group) { return path.starts_with(group); };
  constexpr std::array<std::string_view, 5> kGroups{"tasks.", "launch_latency.", "waiting.",
                                                    "utilization.", "preemptions"};
  return std::any_of(kGroups.begin(), kGroups.end(), begins) || path == "dominant_share" ||
         path == "outage.instance_seconds" || path == "availability" ||
         path == "external.availability" || path == "lost_work.cpu_seconds" ||
         path == "lost_work.gpu_seconds";
}

// Returns a message that explains why the run has no measurement for the goal's path.
std::string unmeasured_reason(const Goal& goal, const Outage& outage) {
  if (is_external(goal)) return "no external framework runs here";
  if (is_about_outages(goal) && outage.wanted_unknown) {
    return "a service has `instances: all`, so its desired instance count varies; name another "
           "service after 'for'";
  }
  if (is_about_outages(goal)) {
    return "no desired task count was set for that period; a service sets the count with "
           "`instances`, and a C++ policy sets it with meseta::WantsTasks; goal paths for an "
           "external command begin with 'external.'";
  }
  constexpr std::array<std::pair<std::string_view, const char*>, 6> kCauses{{
      {"failover.", "no failover was completed"},
      {"money.", "no agent has a price"},
      {"critical_path.", "no jobs depend on each other, or not all of them have ended"},
      {"job_", "no parallel job has started or waited"},
      {"waiting.", "no task was submitted"},
      {"launch_latency.", "no task was submitted"},
  }};
  for (const auto& [group, cause] : kCauses) {
    if (goal.path.starts_with(group)) return cause;
  }
  return "only availability and outages are measured for a single service";
}

GoalResult compare(const Goal& goal, const Measure& measure) {
  const Int128 left = Int128{measure.value} * ten_to(goal.decimals);
  // The bound of a duration is always in nanoseconds, regardless of the unit that the report shows.
  const Int128 right = Int128{goal.bound} * (measure.is_span() ? 1 : ten_to(measure.decimals()));
  return {goal.expr, measure, measure.present && holds(goal.op, left, right)};
}

}  // namespace

bool is_about_outages(const Goal& goal) {
  std::string_view path = goal.path;
  if (is_external(goal)) path.remove_prefix(kExternalGroup.size());
  return path == "availability" || path.starts_with("outage.");
}

std::vector<std::string> goal_paths() { return paths_of(all_measures()); }

std::vector<std::string> framework_goal_paths() { return paths_of(measures(FrameworkSummary{})); }

std::expected<Goal, GoalProblem> parse_goal(std::string_view expr,
                                            std::span<const std::string> frameworks) {
  Tokens tokens(expr);
  const Token path = tokens.next();
  const Token op = tokens.next();
  const Token value = tokens.next();
  if (path.text.empty()) {
    return problem(path, "the goal is empty; expected a goal such as tasks.lost == 0");
  }
  auto goal = parse_scope(tokens, frameworks);
  if (!goal) return goal;

  const bool of_framework = !goal->framework.empty();
  auto known = of_framework ? measures(FrameworkSummary{}) : all_measures();
  if (!of_framework) {
    for (NamedMeasure& named : measures(ExternalFigures{})) known.push_back(std::move(named));
  }
  if (of_framework && path.text.starts_with("money.")) {
    return problem(path, "costs are tracked per role; expected money.roles.ROLE, without 'for'");
  }
  const auto measure = find(known, path.text.starts_with(kRoleMoney) ? "money.total" : path.text);
  if (!measure) {
    const std::string what = of_framework ? "a framework has no metric " : "unknown metric ";
    const std::string example = !of_framework && path.text.starts_with(kExternalGroup)
                                    ? "external.tasks.running"
                                    : "tasks.lost";
    return problem(path, what + quote_input(path.text) + "; " +
                             suggestion_for(path.text, paths_of(known),
                                            "expected a metric such as " + example));
  }
  if (goal->partial() && !supports_period(path.text)) {
    return problem(
        path, quote_input(path.text) +
                  " is measured only over the whole run; expected a goal without 'from' or 'to'");
  }
  const auto found_op = find_op(op.text);
  if (!found_op) {
    return problem(op, (op.text.empty() ? "there is no operator"
                                        : "unknown operator " + quote_input(op.text)) +
                           "; expected one of < <= == != >= >");
  }
  const auto bound = parse_goal_value(value.text, *measure);
  if (!bound) {
    return problem(value, (value.text.empty() ? "there is no value"
                                              : "invalid value " + quote_input(value.text)) +
                              "; expected " + bound.error());
  }
  if (path.text.ends_with("availability") && bound->bound > ten_to(bound->decimals)) {
    return problem(value,
                   quote_input(value.text) + " is more than 100%; expected a value such as 99.9%");
  }
  goal->expr = std::string(expr);
  goal->path = std::string(path.text);
  goal->op = *found_op;
  goal->bound = bound->bound;
  goal->decimals = bound->decimals;
  return goal;
}

GoalResult evaluate(const Goal& goal, const ExternalFigures& figures) {
  const std::optional<Measure> measure = find(measures(figures), goal.path);
  CHECK(measure.has_value());
  GoalResult result = compare(goal, *measure);
  if (!measure->present) result.why_unmeasured = "the trial ended before the scenario's duration";
  return result;
}

GoalResult evaluate(const Goal& goal, const Summary& summary) {
  std::optional<Measure> measure;
  std::uint64_t too_large = summary.jobs.too_large;
  Outage outage = summary.outage;
  if (goal.framework.empty()) {
    measure = find(measures(summary), goal.path);
  } else {
    measure = find(measures(FrameworkSummary{}), goal.path);
    if (measure) measure->present = false;
    outage = {};
    for (const ServiceSummary& service : summary.services) {
      if (service.name != goal.framework || !is_about_outages(goal)) continue;
      outage = service.outage;
      measure = find(measures(FrameworkSummary{.outage = outage}), goal.path);
    }
    for (const FrameworkSummary& framework : summary.frameworks_detail) {
      if (framework.name != goal.framework) continue;
      measure = find(measures(framework), goal.path);
      too_large = framework.jobs.too_large;
      outage = framework.outage;
    }
  }
  if (!measure && goal.path.starts_with("money.")) measure = Measure::absent(Measure::Unit::Money);
  if (!measure && goal.path.starts_with("critical_path."))
    measure = Measure::absent(Measure::Unit::Seconds);
  if (is_external(goal)) measure = Measure::absent(Measure::Unit::Count);
  CHECK(measure.has_value());
  // A goal about jobs is missed if some jobs were too large for the cluster. Otherwise a cluster
  // could meet the goal by being too small to run most jobs.
  if (too_large > 0 && goal.path.starts_with("job_"))
    return {goal.expr, *measure, false, "some jobs are too large for the cluster"};
  // The outage totals omit services with `instances: all`, because an absent agent needs no
  // instance. So a goal on the totals is missed if such a service lacks instances at the end.
  for (const ServiceSummary& service : summary.services) {
    const bool is_short = service.outage.wanted_unknown && service.running < service.wanted;
    if (is_short && outage.wanted_unknown && is_about_outages(goal) &&
        service.name != goal.framework)
      return {goal.expr, *measure, false,
              service.name + " has `instances: all`, and not all of its instances are running"};
  }
  GoalResult result = compare(goal, *measure);
  if (!measure->present) result.why_unmeasured = unmeasured_reason(goal, outage);
  return result;
}

}  // namespace meseta
