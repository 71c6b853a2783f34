// Progress reports the progress of a long run on stderr. On a terminal, it keeps rewriting a single
// line. If stderr is a pipe or a log file, it can print a new line from time to time instead.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/time.hpp"
#include "planning/run/stopwatch.hpp"

namespace meseta::planning {

struct ProgressState {
  Duration simulated;
  bool real = false;  // True if `simulated` is wall-clock time, as in a run with real tasks.
  std::optional<Duration> duration;  // The duration of the whole run, if it is known.
  std::uint64_t events = 0;
  std::uint64_t tasks_ended = 0;
  std::uint64_t tasks = 0;  // The number of tasks submitted so far.
  std::uint64_t tasks_launched = 0;
  std::uint64_t offers = 0;
  // The expected number of tasks in the whole run, or 0 if it is unknown.
  std::uint64_t tasks_planned = 0;
};

// Returns the progress line, for example:
// `25 %, 12 s left: 1h 5m simulated, 1,200,000 events (3,000,000/s), 500 of 2,000 tasks ended`
std::string progress_text(const ProgressState& state, Duration elapsed);

// Returns true if hints about faster settings should be shown. The run must have lasted long enough
// to estimate its remaining time, and that time must be long enough to make a restart worthwhile.
[[nodiscard]] bool deserves_hints(const ProgressState& state, Duration elapsed);

// Returns when to print the next progress line to a log, if the previous line was printed at
// `elapsed`. Pass 0 to get the time of the first line.
[[nodiscard]] Duration next_log_line(Duration elapsed);

class Progress {
 public:
  using Hints = std::function<std::vector<std::string>(const ProgressState&)>;

  // If `terminal` is false, nothing is printed unless enable_log_lines() or set_plan() is called.
  Progress(bool terminal, std::size_t width) : terminal_(terminal), width_(width) {}
  Progress(const Progress&) = delete;
  Progress& operator=(const Progress&) = delete;
  ~Progress() { clear(); }

  void enable_log_lines() { next_line_ = next_log_line({}); }
  // Sets the expected number of tasks, and a callback that returns hints about faster settings. The
  // hints are printed whenever deserves_hints() is true. `hints` may be null.
  void set_plan(std::uint64_t tasks_planned, Hints hints);

  // Returns true if it is time to call show() again.
  [[nodiscard]] bool due() const {
    return (terminal_ || next_line_ || hints_) && watch_.elapsed() >= next_;
  }
  void show(const ProgressState& state);
  void show_text(std::string text);
  void clear();

 private:
  bool terminal_;
  std::size_t width_;
  Stopwatch watch_;
  // The elapsed time at which the next update is due. The initial delay keeps short runs silent.
  Duration next_ = milliseconds(500);
  bool shown_ = false;
  // The elapsed time at which the next line is printed to a log. It has no value unless
  // enable_log_lines() was called.
  std::optional<Duration> next_line_;
  std::uint64_t tasks_planned_ = 0;
  Hints hints_;
};

}  // namespace meseta::planning
