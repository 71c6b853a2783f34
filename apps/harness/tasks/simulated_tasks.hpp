// SimulatedTasks simulates the tasks and executors of external frameworks in a simulated cluster.
// The scenario's task rules decide what they do, unless executors run as real processes.
//
//     agent --launch, kill--> SimulatedLauncher --on_task_state--> FrameworkObserver
//     agent --LaunchTasks, KillTask--> SimulatedExecutor --launch, kill--> SimulatedLauncher
//     agent --Update--> SimulatedTransport --Update with a container--> network
//
// These tasks are subject to the simulator's faults, and count in its resource usage.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>

#include "engine/base/result.hpp"

namespace meseta {
class ExternalFrameworks;
class Loop;
class SimLauncher;
class Transport;
class World;
}  // namespace meseta

namespace meseta::harness {

class Executors;
class FrameworkObserver;

class SimulatedTasks {
 public:
  struct Context {
    const World& world;
    Loop& loop;
    SimLauncher& launcher;
    const ExternalFrameworks& externals;
    // Makes the loop use the given transport, and returns the transport that it used before.
    std::function<Transport&(Transport&)> interpose;
    // The executors that run as real processes, or null if executors are simulated.
    Executors* real_executors = nullptr;
  };

  // Call this before the first external task is launched. The world and the observer must outlive
  // the result, and the world must not run after the result is destroyed. The observer may be null.
  // Returns an error if a task rule has an invalid regular expression.
  [[nodiscard]] static Result<std::unique_ptr<SimulatedTasks>> create(
      const Context& ground, std::uint64_t seed, FrameworkObserver* framework_observer);

  SimulatedTasks() = default;
  SimulatedTasks(const SimulatedTasks&) = delete;
  SimulatedTasks& operator=(const SimulatedTasks&) = delete;
  virtual ~SimulatedTasks() = default;
};

}  // namespace meseta::harness
