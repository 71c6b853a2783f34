// Goal is a condition that a run must meet: `tasks.lost == 0`, `launch_latency.p99 < 5s for web`,
// `utilization.cpus > 80% from 10m`.
//
//     goal  = PATH OP VALUE [ "for" FRAMEWORK or SERVICE ] [ "from" TIME ] [ "to" TIME ]
//     PATH  = a path in the summary (fields.hpp), or in the part of one framework
//     OP    = "<" | "<=" | "==" | "!=" | ">=" | ">"
//     VALUE = an integer, a decimal, a percentage or a duration, depending on the path
//     TIME  = a duration since the start of the run, which bounds the part that the goal is about
//
// All paths are known before the run, so an invalid goal is reported before the run starts.
// Comparisons are exact. If the run has no measurement for the path, the goal is missed.
#pragma once

#include <cstddef>
#include <cstdint>
#include <expected>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "model/results/summary.hpp"

namespace meseta {

struct Goal {
  enum class Op : std::uint8_t { Less, LessEqual, Equal, NotEqual, GreaterEqual, Greater };

  std::string expr;
  std::string path;
  Op op = Op::Equal;
  // The value to compare with is bound / 10^decimals. For a duration, `bound` is in nanoseconds.
  std::int64_t bound = 0;
  unsigned decimals = 0;
  // The framework or service that the goal applies to. If empty, the goal applies to the totals of
  // the run.
  std::string framework;
  // The start of the period that the goal applies to, measured from the start of the run.
  Duration from;
  // The end of the period that the goal applies to. If absent, the period lasts until the end of
  // the run.
  std::optional<Duration> to;

  [[nodiscard]] bool partial() const { return from > Duration{} || to.has_value(); }

  friend bool operator==(const Goal&, const Goal&) = default;
};

// A parse error in a goal. `message` says what is wrong and what was expected. `offset` is the
// position of the error, in bytes from the start of the goal's text.
struct GoalProblem {
  std::size_t offset = 0;
  std::string message;

  friend bool operator==(const GoalProblem&, const GoalProblem&) = default;
};

[[nodiscard]] std::expected<Goal, GoalProblem> parse_goal(std::string_view expr,
                                                          std::span<const std::string> frameworks);

// Returns all paths that a goal about the whole run can use, in the order in which the summary
// lists them.
std::vector<std::string> goal_paths();
std::vector<std::string> framework_goal_paths();

// Returns true if the goal is about availability or outages. These are the only figures that are
// also measured for an individual service.
[[nodiscard]] bool is_about_outages(const Goal& goal);

GoalResult evaluate(const Goal& goal, const Summary& summary);

}  // namespace meseta
