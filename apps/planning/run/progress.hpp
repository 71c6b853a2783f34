// Progress is what a long run says on stderr: one line on a terminal, which it rewrites. In a pipe
// or a log it can print a new line from time to time.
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
  bool real = false;                 // The time is real, not simulated.
  std::optional<Duration> duration;  // The duration of the whole run, if it is known.
  std::uint64_t events = 0;
  std::uint64_t tasks_ended = 0;
  std::uint64_t tasks = 0;  // The number of tasks submitted so far.
  std::uint64_t tasks_launched = 0;
  std::uint64_t offers = 0;
  std::uint64_t tasks_planned = 0;  // Those of the whole run. 0: unknown.
};

// `25 %, 12 s left: 1h 5m simulated, 1,200,000 events (3,000,000/s), 500 of 2,000 tasks ended`
std::string progress_text(const ProgressState& state, Duration elapsed);

// Whether the run has lasted long enough to be judged, and it would pay to begin it again.
[[nodiscard]] bool deserves_hints(const ProgressState& state, Duration elapsed);

// When a log gets its next line, after one at this time. The first follows the time 0.
[[nodiscard]] Duration next_log_line(Duration elapsed);

class Progress {
 public:
  using Hints = std::function<std::vector<std::string>(const ProgressState&)>;

  // Without a terminal nothing is printed, except after the next two functions.
  Progress(bool terminal, std::size_t width) : terminal_(terminal), width_(width) {}
  Progress(const Progress&) = delete;
  Progress& operator=(const Progress&) = delete;
  ~Progress() { clear(); }

  void also_in_logs() { next_line_ = next_log_line({}); }
  // While the run deserves hints, it prints those that `hints` returns. That can be null.
  void follow(std::uint64_t tasks_planned, Hints hints);

  // Whether it is time for the next show().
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
  Duration next_ = milliseconds(500);  // A short run needs no progress.
  bool shown_ = false;
  std::optional<Duration> next_line_;  // In a log.
  std::uint64_t tasks_planned_ = 0;
  Hints hints_;
};

}  // namespace meseta::planning
