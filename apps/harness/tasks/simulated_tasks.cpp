#include "harness/tasks/simulated_tasks.hpp"

#include <utility>

#include "engine/base/try.hpp"
#include "harness/tasks/simulated_launcher.hpp"
#include "harness/tasks/simulated_transport.hpp"

namespace meseta::harness {

namespace {

class SimulatedParts final : public SimulatedTasks {
 public:
  SimulatedParts(const Context& ground, TaskRules rules, const Choices& choices,
                 FrameworkObserver* framework_observer)
      : launcher_(ground, std::move(rules), choices, framework_observer),
        transport_(ground, launcher_.containers(), launcher_.executors()) {}

 private:
  SimulatedLauncher launcher_;
  SimulatedTransport transport_;
};

}  // namespace

Result<std::unique_ptr<SimulatedTasks>> SimulatedTasks::create(
    const Context& ground, std::uint64_t seed, FrameworkObserver* framework_observer) {
  const Choices choices(seed);
  auto rules = TaskRules::compile(ground.world.scenario().external.tasks, choices);
  TRY(rules);
  return std::make_unique<SimulatedParts>(ground, *std::move(rules), choices, framework_observer);
}

}  // namespace meseta::harness
