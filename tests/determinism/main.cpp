// rerun HISTORY: simulates a recorded run again and compares all events with the record.
//
// It needs neither the scenario's file nor the YAML reader, as a history contains the scenario. So
// builds with another compiler or with sanitizers can be compared with the same record. Exit
// status: 0 if all events are equal, 1 after a difference, which is printed, 2 if the history is
// incomplete.
#include <cstdio>
#include <fstream>
#include <iterator>
#include <optional>
#include <span>
#include <string>

#include "backends/sim/world.hpp"
#include "engine/event/history.hpp"
#include "engine/event/print.hpp"

namespace meseta {
namespace {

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

int rerun(const char* path) {
  std::ifstream file(path, std::ios::binary);
  const std::string bytes{std::istreambuf_iterator<char>(file), {}};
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

}  // namespace
}  // namespace meseta

int main(int argc, char** argv) {
  if (argc == 2) return meseta::rerun(argv[1]);
  std::fprintf(stderr, "usage: rerun HISTORY\n");
  return 2;
}
