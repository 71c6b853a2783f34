// Goal is a condition that a run must meet: `tasks.lost == 0`, `launch_latency.p99 < 5s for web`,
// `utilization.cpus > 80% from 10m`.
//
//     goal  = PATH OP VALUE [ "for" FRAMEWORK or SERVICE ] [ "from" TIME ] [ "to" TIME ]
//     PATH  = a path in the summary (fields.hpp), or in the part of one framework
//     OP    = "<" | "<=" | "==" | "!=" | ">=" | ">"
//     VALUE = an integer, a decimal, a percentage or a duration, depending on the path
//     TIME  = a duration since the start of the run, which bounds the part that the goal is about
//
// All paths are known before the run, so wrong goals are reported before it starts. Comparisons are
// exact. If there is no measurement, the goal is missed.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <tl/expected.hpp>
#include <vector>

#include "model/results/summary.hpp"

namespace meseta {

struct Goal {
  enum class Op : std::uint8_t { Less, LessEqual, Equal, NotEqual, GreaterEqual, Greater };

  std::string expr;
  std::string path;
  Op op = Op::Equal;
  // The value is bound / 10^decimals, or nanoseconds for a duration.
  std::int64_t bound = 0;
  unsigned decimals = 0;
  std::string framework;       // Empty: all together.
  Duration from;               // From the start of the run.
  std::optional<Duration> to;  // Absent: the end of the run.

  [[nodiscard]] bool partial() const { return from > Duration{} || to.has_value(); }

  friend bool operator==(const Goal&, const Goal&) = default;
};

// What is wrong with a goal and what is expected. `offset` is the place, in bytes from its
// beginning.
struct GoalProblem {
  std::size_t offset = 0;
  std::string message;

  friend bool operator==(const GoalProblem&, const GoalProblem&) = default;
};

[[nodiscard]] tl::expected<Goal, GoalProblem> parse_goal(std::string_view expr,
                                                         std::span<const std::string> frameworks);

// All paths of goals, in the order of the summary.
std::vector<std::string> goal_paths();
std::vector<std::string> framework_goal_paths();

// Returns true if the goal is about availability or outages, which single services have too.
[[nodiscard]] bool is_about_outages(const Goal& goal);

GoalResult evaluate(const Goal& goal, const Summary& summary);

}  // namespace meseta
