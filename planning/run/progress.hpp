// Progress: one line on a terminal that shows the progress of a long run.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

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
};

// `1h 5m simulated, 1,200,000 events (3,000,000/s), 500 of 2,000 tasks ended, 25 %, 12 s left`
std::string progress_text(const ProgressState& state, Duration elapsed);

class Progress {
 public:
  // Without a terminal nothing is printed.
  Progress(bool terminal, std::size_t width) : terminal_(terminal), width_(width) {}
  Progress(const Progress&) = delete;
  Progress& operator=(const Progress&) = delete;
  ~Progress() { clear(); }

  // Whether it is time for the next show().
  [[nodiscard]] bool due() const { return terminal_ && watch_.elapsed() >= next_; }
  void show(const ProgressState& state);
  void show_text(std::string text);
  void clear();

 private:
  bool terminal_;
  std::size_t width_;
  Stopwatch watch_;
  Duration next_ = milliseconds(500);  // A short run needs no progress.
  bool shown_ = false;
};

}  // namespace meseta::planning
