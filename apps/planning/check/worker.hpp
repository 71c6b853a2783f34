// Worker: another process of this program, which runs trials one after the other.
//
// A trial that fails a CHECK crashes only its worker. Two workers have different address layouts,
// so a result that depends on addresses gives two digests.
//
// Requests go to the worker's stdin and answers come from its stdout, as frames (frames.hpp).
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

// What distinguishes one trial of a request from the others.
struct Turn {
  std::uint64_t seed = 0;
  std::optional<Duration> known;  // See TrialRequest.

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("seed", self.seed);
    v("known", self.known);
  }
};

class Worker {
 public:
  // Real time after which a trial counts as hung.
  static constexpr Duration kTrialMax = minutes(2);

  // By default a worker runs this program again, whose main() must pass its arguments to
  // run_meseta(). If `forks` is true, later workers are copies of this process instead. They do not
  // run main(), but they all have the same address layout.
  static void start_by_fork(bool forks);

  [[nodiscard]] static Result<std::unique_ptr<Worker>> start();
  Worker(const Worker&) = delete;
  Worker& operator=(const Worker&) = delete;
  ~Worker();  // Kills the process if it is busy.

  // Starts trials, one after the other. The worker must not be busy.
  void ask(const TrialRequest& request, const std::vector<Turn>& turns, Duration max = kTrialMax);
  [[nodiscard]] bool busy() const { return asked_.has_value(); }
  // Readable when read() should be called.
  [[nodiscard]] int descriptor() const { return answers_; }
  // The results, once all trials have ended. If the process has crashed or takes too long, there is
  // a single result, a failure of the first trial, and the worker cannot be used again.
  std::optional<std::vector<Trial>> read();
  // The same, but waits for the results.
  std::vector<Trial> wait();
  [[nodiscard]] bool crashed() const { return crashed_; }

 private:
  Worker(pid_t process, int requests, int answers, int errors);

  std::optional<std::vector<Trial>> take_answers();
  std::vector<Trial> fail(const std::string& how);

  pid_t process_;
  int requests_;
  int answers_;
  int errors_;  // A file with all that the process wrote to stderr.
  std::string bytes_;
  std::optional<std::uint64_t> asked_;  // The first seed. Absent: not busy.
  Stopwatch since_;
  Duration max_;
  bool crashed_ = false;
};

// The main function of the other process. Returns the exit status when its stdin is closed.
int serve_trials();

}  // namespace meseta::planning
