#include <poll.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>

#include "modules/loader/modules.hpp"
#include "planning/check/frames.hpp"
#include "planning/check/worker.hpp"
#include "planning/run/crash_report.hpp"

namespace meseta::planning {

namespace {

Trial run_request(const TrialRequest& request) {
  std::optional<CrashReport> crash;
  const std::string what =
      request.scenario.name + ", seed " + std::to_string(request.scenario.seed);
  const auto module_failure = process_modules().note_failure();
  Trial trial =
      run_trial(request, [&](const Dispatcher& dispatcher) { crash.emplace(what, dispatcher); });
  if (!module_failure->empty()) trial.failures.insert(trial.failures.begin(), *module_failure);
  return trial;
}

bool serve(TrialRequest& request, const std::vector<Turn>& turns) {
  std::vector<Trial> trials;
  for (const Turn& turn : turns) {
    request.scenario.seed = turn.seed;
    request.known = turn.known;
    trials.push_back(run_request(request));
  }
  return write_frame(STDOUT_FILENO, trials);
}

// Runs the trials in a child process. Returns false if the child fails. This worker then exits too,
// which tells the campaign about the failure.
bool serve_in_child(TrialRequest& request, const std::vector<Turn>& turns) {
  const pid_t child = fork();
  if (child == 0) {
    // If the trial takes too long, the worker is killed, and this child must end with it.
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    _exit(serve(request, turns) ? 0 : 1);
  }
  int status = 0;
  while (child > 0 && waitpid(child, &status, 0) < 0 && errno == EINTR) {
  }
  return child > 0 && status == 0;
}

// Asks the kernel to kill this process when its parent exits. Otherwise a trial could run for
// minutes with nobody to read its result. Returns false if the parent has already exited.
bool end_with_parent() {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  // If the parent has exited, its end of this pipe is closed and poll() reports a hangup.
  pollfd requests{STDIN_FILENO, 0, 0};
  return poll(&requests, 1, 0) == 0;
}

}  // namespace

int serve_trials() {
  if (!end_with_parent()) return 1;
  while (const auto payload = read_frame(STDIN_FILENO)) {
    TrialRequest request;
    std::vector<Turn> turns;
    if (!decode_frame(*payload, request, turns)) return 1;
    if (!(request.apart ? serve_in_child(request, turns) : serve(request, turns))) return 1;
  }
  return 0;
}

}  // namespace meseta::planning
