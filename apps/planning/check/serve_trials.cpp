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

// In a child process. If that fails, this process ends as well, which reports the failure.
bool serve_apart(TrialRequest& request, const std::vector<Turn>& turns) {
  const pid_t child = fork();
  if (child == 0) {
    prctl(PR_SET_PDEATHSIG, SIGKILL);  // If the trial takes too long, the parent is killed.
    _exit(serve(request, turns) ? 0 : 1);
  }
  int status = 0;
  while (child > 0 && waitpid(child, &status, 0) < 0 && errno == EINTR) {
  }
  return child > 0 && status == 0;
}

// A trial can take minutes, and would go on without anybody to read its result. Returns false if
// the parent has ended already.
bool end_with_parent() {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  pollfd requests{STDIN_FILENO, 0, 0};  // Closed by the end of the parent.
  return poll(&requests, 1, 0) == 0;
}

}  // namespace

int serve_trials() {
  if (!end_with_parent()) return 1;
  while (const auto payload = read_frame(STDIN_FILENO)) {
    TrialRequest request;
    std::vector<Turn> turns;
    if (!decode_frame(*payload, request, turns)) return 1;
    if (!(request.apart ? serve_apart(request, turns) : serve(request, turns))) return 1;
  }
  return 0;
}

}  // namespace meseta::planning
