#include "planning/run/direct_replay.hpp"

#include "planning/run/crash_report.hpp"
#include "planning/run/simulation.hpp"

namespace meseta::planning {

namespace {

// EventLimit stops the simulation at a given event, and saves the digest at that point. The digest
// must be saved because one simulation step can produce several events, so a few more can follow.
class EventLimit final : public Observer {
 public:
  explicit EventLimit(std::uint64_t last) : last_(last) {}

  void handled(const Handled& what, std::span<const Want> /*wants*/) override {
    if (what.number != last_) return;
    reached = {what.number, simulation->dispatcher().digest()};
    simulation->stop();
  }

  Simulation* simulation = nullptr;
  std::optional<DirectReplay> reached;

 private:
  std::uint64_t last_;
};

}  // namespace

DirectReplay replay_directly(const Scenario& scenario, std::optional<std::uint64_t> until,
                             const std::string& again, Progress& progress) {
  if (until == 0) return {};
  EventLimit limit(until.value_or(0));
  Simulation simulation(scenario, {.observer = until ? &limit : nullptr}, progress);
  limit.simulation = &simulation;
  const Dispatcher& dispatcher = simulation.dispatcher();
  const CrashReport crash(again, dispatcher);
  simulation.run();
  return limit.reached.value_or(DirectReplay{dispatcher.events(), dispatcher.digest()});
}

}  // namespace meseta::planning
