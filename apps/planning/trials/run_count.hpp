// RunCount is the progress of many runs. A search has steps, of which only the present one is
// known.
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
  std::size_t runs = 0;   // Of the step, like the others.
  std::size_t found = 0;  // Those that were done before it began.
  std::size_t done = 0;
};

// `step 2: 5 of 20 runs, 12 s left`, after `elapsed` in that step.
[[nodiscard]] std::string run_count_text(const CountedRuns& counted, Duration elapsed);

class RunCount {
 public:
  explicit RunCount(const Terminal& screen) : progress_(screen.err, screen.width) {
    progress_.also_in_logs();
  }

  // The following steps show this name in place of their number.
  void name_step(std::string name) { step_name_ = std::move(name); }

  // It lasts as long as one step, and then clears the line. Without a count it does nothing.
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
