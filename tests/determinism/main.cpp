// rerun HISTORY: simulates a recorded run again and compares all events with the record.
//
// It needs neither the scenario's file nor the YAML reader, as a history contains the scenario. So
// builds with another compiler or with sanitizers can be compared with the same record. Exit
// status: 0 if all events are equal, 1 after a difference, which is printed, 2 if the history is
// incomplete.
//
// rerun --faults HISTORY...: runs the scenario of each history under the faults that `meseta check`
// draws, and prints a digest for each seed. Each build draws the faults itself, so equal output
// also shows that two builds draw alike. Exit status 1 if some kind of fault never began.
#include <cstdio>
#include <fstream>
#include <iterator>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "backends/sim/check/trial.hpp"
#include "backends/sim/world.hpp"
#include "engine/event/history.hpp"
#include "engine/event/print.hpp"
#include "model/scenario/fault_kinds.hpp"

namespace meseta {
namespace {

// About one seed in four has a given kind of fault, so these seeds have each kind several times.
constexpr std::uint64_t kSeeds = 60;

class Comparer final : public Observer {
 public:
  explicit Comparer(HistoryReader& reader) : reader_(reader) {}

  void handled(const Handled& what, std::span<const Want>) override {
    if (!difference_.empty()) return;
    const std::string number = "event " + std::to_string(what.number);
    const auto recorded = reader_.next(bodies_);
    if (!recorded) {
      difference_ = number + ": the record has ended\n  here   " + print(what);
      return;
    }
    const Event& then = recorded->event;
    const Event& now = what.event;
    if (recorded->now == what.now && recorded->target == what.target &&
        then.session == now.session && then.from == now.from && then.kind() == now.kind() &&
        then.body.digest() == now.body.digest()) {
      return;
    }
    difference_ = number + " differs\n  record " +
                  print(Handled{what.number, recorded->now, recorded->target, then}) +
                  "\n  here   " + print(what);
  }

  [[nodiscard]] std::string close(const Dispatcher& dispatcher) {
    if (difference_.empty() && reader_.next(bodies_)) difference_ = "the record goes on";
    if (!difference_.empty()) return difference_;
    if (!reader_.end()) return "the record is not whole: " + reader_.damage();
    // With equal events but different digests the wants of the components differ.
    if (reader_.end()->digest != dispatcher.digest()) return "the digests differ";
    return {};
  }

 private:
  Bodies bodies_;
  HistoryReader& reader_;
  std::string difference_;
};

std::optional<Scenario> scenario_of(HistoryReader& reader, World::Options& options) {
  const auto head = reader.head();
  if (!head) {
    std::fprintf(stderr, "rerun: %s\n", head.error().message.c_str());
    return std::nullopt;
  }
  options.seed = head->seed;
  options.assembled = (head->features & kAssembledFeature) != 0;
  if (auto scenario = decode_scenario(head->configuration, head->encoding)) return scenario;
  std::fprintf(stderr, "rerun: its configuration is no scenario of this version\n");
  return std::nullopt;
}

std::string read_bytes(const char* path) {
  std::ifstream file(path, std::ios::binary);
  return {std::istreambuf_iterator<char>(file), {}};
}

int rerun(const char* path) {
  const std::string bytes = read_bytes(path);
  HistoryReader reader(bytes);
  World::Options options;
  const auto scenario = scenario_of(reader, options);
  if (!scenario) return 2;

  Comparer comparer(reader);
  std::uint32_t frameworks = 0;
  for (const FrameworkSpec& framework : scenario->frameworks) frameworks += framework.count;
  Census census(frameworks);
  options.observer = &comparer;
  World world(*scenario, census, options);
  world.run();
  const std::string difference = comparer.close(world.dispatcher());
  if (!difference.empty()) {
    std::fprintf(stderr, "rerun: %s: %s\n", path, difference.c_str());
    return 1;
  }
  std::printf("%s %llu events, digest %s\n", scenario->name.c_str(),
              static_cast<unsigned long long>(world.dispatcher().events()),
              world.dispatcher().digest().hex().c_str());
  return 0;
}

int run_under_faults(std::span<char* const> paths) {
  std::set<FaultSpec::Kind> begun;
  for (const char* const path : paths) {
    const std::string bytes = read_bytes(path);
    HistoryReader reader(bytes);
    World::Options options;
    auto scenario = scenario_of(reader, options);
    if (!scenario) return 2;
    if (!scenario->duration) {
      std::fprintf(stderr, "rerun: %s: expected a scenario with a duration\n", path);
      return 2;
    }
    TrialRequest request{.scenario = *std::move(scenario)};
    for (const FaultKind& kind : fault_kinds()) request.kinds.push_back(kind.kind);
    for (std::uint64_t seed = 1; seed <= kSeeds; ++seed) {
      request.scenario.seed = seed;
      const Trial trial = run_trial(request, {});
      begun.insert_range(trial.kinds);
      std::printf("%s seed %s: digest %s, %zu failures\n", request.scenario.name.c_str(),
                  std::to_string(seed).c_str(), trial.digest.c_str(), trial.failures.size());
    }
  }
  for (const FaultKind& kind : fault_kinds()) {
    if (begun.contains(kind.kind)) continue;
    std::fprintf(stderr, "rerun: no seed drew the fault '%s'; add a scenario that it can affect\n",
                 std::string(kind.name).c_str());
  }
  return begun.size() == fault_kinds().size() ? 0 : 1;
}

}  // namespace
}  // namespace meseta

int main(int argc, char** argv) {
  if (argc == 2) return meseta::rerun(argv[1]);
  if (argc > 2 && std::string_view(argv[1]) == "--faults") {
    return meseta::run_under_faults({argv + 2, argv + argc});
  }
  std::fprintf(stderr, "usage: rerun HISTORY\n       rerun --faults HISTORY...\n");
  return 2;
}
