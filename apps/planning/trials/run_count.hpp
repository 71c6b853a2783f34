// RunCount displays the progress of many runs. A search runs them in several steps, and only the
// number of runs in the current step is known.
#pragma once

#include <cstddef>
#include <string>
#include <utility>

#include "engine/base/time.hpp"
#include "planning/run/progress.hpp"
#include "planning/run/stopwatch.hpp"
#include "text/terminal.hpp"

namespace meseta::planning {

struct CountedRuns {
  std::size_t step = 1;
  std::size_t runs = 0;  // The total number of runs in the current step.
  // The number of the step's runs that were already finished when the step began.
  std::size_t already_done = 0;
  std::size_t done = 0;
};

// Returns a progress line such as `step 2: 5 of 20 runs, 12 s left`. `elapsed` is the time since
// the step began.
[[nodiscard]] std::string run_count_text(const CountedRuns& counted, Duration elapsed);

class RunCount {
 public:
  explicit RunCount(const Terminal& screen) : progress_(screen.err, screen.width) {
    progress_.enable_log_lines();
  }

  // Sets a name that later steps display instead of their number.
  void name_step(std::string name) { step_name_ = std::move(name); }

  // A Step displays the progress of one step for as long as it exists, and then clears the line. It
  // does nothing if `count` is null.
  class Step {
   public:
    Step(RunCount* count, std::size_t runs, std::size_t found = 0);
    Step(const Step&) = delete;
    Step& operator=(const Step&) = delete;
    ~Step();

    void show(std::size_t done);

   private:
    RunCount* count_;
    CountedRuns counted_;
    Stopwatch watch_;
  };

 private:
  Progress progress_;
  std::size_t steps_ = 0;
  std::string step_name_;
};

}  // namespace meseta::planning
