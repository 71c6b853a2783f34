// Worker is a child process of this program that runs trials one after another.
//
// A trial that fails a CHECK crashes only its worker. Two workers have different memory layouts, so
// a result that depends on memory addresses shows up as two different digests.
//
// Requests are written to the worker's stdin and results are read from its stdout, both as frames
// (see frames.hpp).
#pragma once

#include <sys/types.h>

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "backends/sim/check/trial.hpp"
#include "engine/base/result.hpp"
#include "planning/run/stopwatch.hpp"

namespace meseta::planning {

// The parameters that differ between the trials of one request.
struct Turn {
  std::uint64_t seed = 0;
  // The simulated duration of the trial, if the trial has run before. See TrialRequest::known.
  std::optional<Duration> known;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("seed", self.seed);
    v("known", self.known);
  }
};

class Worker {
 public:
  // The wall-clock time after which a trial is considered hung.
  static constexpr Duration kTrialMax = minutes(2);

  // Chooses how workers are started from now on. By default, a worker executes this program again,
  // so its main() must pass its arguments to run_meseta(). If `forks` is true, workers are forked
  // from this process instead. Forked workers do not run main(), but they all have the same memory
  // layout.
  static void start_by_fork(bool forks);

  [[nodiscard]] static Result<std::unique_ptr<Worker>> start();
  Worker(const Worker&) = delete;
  Worker& operator=(const Worker&) = delete;
  ~Worker();  // Kills the process if it is busy.

  // Asks the worker to run one trial for each entry of `turns`, in order, and returns without
  // waiting. The worker must not be busy.
  void ask(const TrialRequest& request, const std::vector<Turn>& turns, Duration max = kTrialMax);
  [[nodiscard]] bool busy() const { return first_seed_.has_value(); }
  // Returns a file descriptor that becomes readable when read() should be called.
  [[nodiscard]] int descriptor() const { return answers_; }
  // Returns the results if all trials have ended, and otherwise nullopt. Does not block. If the
  // process has crashed or exceeded its time limit, the result is a single failed trial with the
  // first seed, and the worker cannot be used again.
  std::optional<std::vector<Trial>> read();
  // Blocks until read() has results, and returns them.
  std::vector<Trial> wait();
  [[nodiscard]] bool crashed() const { return crashed_; }

 private:
  Worker(pid_t process, int requests, int answers, int errors);

  std::optional<std::vector<Trial>> take_answers();
  std::vector<Trial> fail(const std::string& how);

  pid_t process_;
  int requests_;
  int answers_;
  // The descriptor of a file that collects everything that the process writes to stderr.
  int errors_;
  std::string bytes_;
  // The first seed of the current request. It has no value while the worker is idle.
  std::optional<std::uint64_t> first_seed_;
  Stopwatch since_;
  Duration max_;
  bool crashed_ = false;
};

// The main function of a worker process. It serves requests until its stdin is closed, and then
// returns the exit status.
int serve_trials();

}  // namespace meseta::planning
