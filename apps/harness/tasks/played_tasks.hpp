// PlayedTasks is the behaviour of the tasks and executors of external frameworks in a simulated
// cluster. The rules of the scenario say what they do, unless executors really run.
//
//     agent --launch, kill--> PlayedLauncher --task_is--> FrameworkObserver
//     agent --LaunchTasks, KillTask--> PlayedExecutor --launch, kill--> PlayedLauncher
//     agent --Update--> PlayedTransport --Update with a container--> network
//
// The faults of the simulator hit them, and its usage counts them.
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

class PlayedTasks {
 public:
  struct Ground {
    const World& world;
    Loop& loop;
    SimLauncher& launcher;
    const ExternalFrameworks& externals;
    // Lets the loop use this transport, and returns the one that it has used before.
    std::function<Transport&(Transport&)> interpose;
    Executors* real_executors = nullptr;  // Null: they are played.
  };

  // Call it before the first external task is launched. The world and the observer, which may be
  // null, must outlive the result, and the world must not run on without it. Refuses a rule with an
  // invalid regular expression.
  [[nodiscard]] static Result<std::unique_ptr<PlayedTasks>> create(
      const Ground& ground, std::uint64_t seed, FrameworkObserver* framework_observer);

  PlayedTasks() = default;
  PlayedTasks(const PlayedTasks&) = delete;
  PlayedTasks& operator=(const PlayedTasks&) = delete;
  virtual ~PlayedTasks() = default;
};

}  // namespace meseta::harness
