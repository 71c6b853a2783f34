#include "planning/run/progress.hpp"

#include <algorithm>
#include <cstdio>
#include <utility>

#include "engine/base/int128.hpp"
#include "model/results/measure.hpp"

namespace meseta::planning {

namespace {

constexpr Duration kInterval = milliseconds(200);

// The remaining time is not used for hints until the run has lasted this long. The first moments
// are mostly setup, and say little about the speed of the rest.
constexpr Duration kHintDelay = seconds(2);
constexpr Duration kLongRun = seconds(10);
constexpr Duration kLogPauseMin = seconds(30);
constexpr Duration kLogPauseMax = minutes(5);

std::uint64_t all_tasks(const ProgressState& state) {
  return std::max(state.tasks, state.tasks_planned);
}

// Returns the completed fraction of the run, in millionths. Both the simulated time and the ended
// tasks count, because a run stops at its `duration` and has little left to do after its last task.
std::int64_t millionths_done(const ProgressState& state) {
  const std::int64_t of_tasks = fraction_of(state.tasks_ended, all_tasks(state)).millionths;
  if (!state.duration || *state.duration <= Duration{}) return of_tasks;
  const std::int64_t of_time = fraction_of(static_cast<std::uint64_t>(state.simulated.ns),
                                           static_cast<std::uint64_t>(state.duration->ns))
                                   .millionths;
  return state.tasks_planned > 0 ? std::max(of_time, of_tasks) : of_time;
}

// Returns the estimated remaining wall-clock time, in whole seconds. Returns nullopt if there is no
// progress yet.
std::optional<Duration> time_left(const ProgressState& state, Duration elapsed) {
  const std::int64_t done = std::min<std::int64_t>(millionths_done(state), 1'000'000);
  if (done <= 0) return std::nullopt;
  const Int128 left = Int128{elapsed.ns} * (1'000'000 - done) / done;
  return seconds(static_cast<std::int64_t>(std::min<Int128>(left, days(999).ns)) / seconds(1).ns);
}

}  // namespace

std::string progress_text(const ProgressState& state, Duration elapsed) {
  std::string text;
  // The remaining time comes first, because a narrow terminal cuts off the end of the line.
  const std::int64_t done = millionths_done(state);
  if (const auto left = time_left(state, elapsed); left && done < 1'000'000) {
    text = std::to_string(done / 10'000) + " %, " + to_text(*left) + " left: ";
  }
  text += to_text(state.simulated) + (state.real ? " of real time, " : " simulated, ") +
          with_separators(state.events) + " events";
  const std::int64_t ms = elapsed / milliseconds(1);
  if (ms > 0) {
    text += " (" + with_separators(state.events * 1000 / static_cast<std::uint64_t>(ms)) + "/s)";
  }
  if (state.tasks > 0) {
    text += ", " + with_separators(state.tasks_ended) + " of " + with_separators(all_tasks(state)) +
            " tasks ended";
  }
  return text;
}

// The remaining time is overestimated while few tasks have ended. To compensate, a task that is
// launched but has not ended counts as half done here.
bool deserves_hints(const ProgressState& state, Duration elapsed) {
  ProgressState ahead = state;
  if (state.tasks_planned > 0) {
    ahead.tasks_ended = (state.tasks_ended + state.tasks_launched) / 2;
  }
  return elapsed >= kHintDelay && time_left(ahead, elapsed).value_or(elapsed) >= kLongRun;
}

Duration next_log_line(Duration elapsed) {
  return elapsed + std::clamp(elapsed, kLogPauseMin, kLogPauseMax);
}

void Progress::set_plan(std::uint64_t tasks_planned, Hints hints) {
  tasks_planned_ = tasks_planned;
  hints_ = std::move(hints);
}

void Progress::show(const ProgressState& state) {
  ProgressState known = state;
  known.tasks_planned = std::max(state.tasks_planned, tasks_planned_);
  const Duration elapsed = watch_.elapsed();
  if (hints_ && deserves_hints(known, elapsed)) {
    for (const std::string& hint : hints_(known)) {
      clear();
      std::fprintf(stderr, "meseta: %s\n", hint.c_str());
    }
  }
  show_text(progress_text(known, elapsed));
}

void Progress::show_text(std::string text) {
  const Duration elapsed = watch_.elapsed();
  next_ = elapsed + kInterval;
  if (terminal_) {
    text.resize(std::min(text.size(), width_ - 1));
    std::fprintf(stderr, "\r\x1b[K%s", text.c_str());
    shown_ = true;
  } else if (next_line_ && elapsed >= *next_line_) {
    std::fprintf(stderr, "meseta: %s\n", text.c_str());
    next_line_ = next_log_line(elapsed);
  }
  std::fflush(stderr);
}

void Progress::clear() {
  if (!shown_) return;
  std::fputs("\r\x1b[K", stderr);
  std::fflush(stderr);
  shown_ = false;
  next_ = {};
}

}  // namespace meseta::planning
