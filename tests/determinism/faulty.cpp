// faulty is a variant of meseta in which some seeds fail. A test checks the messages of `check`
// about them, and that all other seeds still run.
#include <unistd.h>

#include <cstdlib>
#include <string_view>
#include <vector>

#include "backends/sim/check/trial.hpp"
#include "cli/meseta.hpp"
#include "planning/check/frames.hpp"
#include "planning/check/worker.hpp"

namespace meseta {
namespace {

constexpr std::uint64_t kDies = 13;
constexpr std::uint64_t kDiffers = 17;  // The result differs in each process.
constexpr std::uint64_t kFirst = 1000;  // From here on each seed after another one crashes.

int serve_trials() {
  while (const auto payload = planning::read_frame(STDIN_FILENO)) {
    TrialRequest request;
    std::vector<planning::Turn> turns;
    if (!planning::decode_frame(*payload, request, turns)) return 1;
    const Distribution latency = request.scenario.network.latency;
    std::vector<Trial> trials;
    for (const planning::Turn& turn : turns) {
      if (turn.seed == kDies || (turn.seed >= kFirst && !trials.empty())) std::abort();
      // Returns at once, so that several seeds are in a batch even on a slow machine.
      if (turn.seed >= kFirst) {
        trials.push_back({.seed = turn.seed, .digest = "the same"});
        continue;
      }
      const Duration other = milliseconds(1) + nanoseconds(getpid());
      request.scenario.network.latency =
          turn.seed == kDiffers ? Distribution::fixed(other) : latency;
      request.scenario.seed = turn.seed;
      trials.push_back(run_trial(request, {}));
    }
    if (!planning::write_frame(STDOUT_FILENO, trials)) return 1;
  }
  return 0;
}

}  // namespace
}  // namespace meseta

int main(int argc, char** argv) {
  const bool serves = argc > 1 && std::string_view(argv[1]) == "serve-trials";
  return serves ? meseta::serve_trials() : meseta::cli::run_meseta(argc, argv);
}
