// PlayedTasks is the behaviour of the tasks and executors of external frameworks in a simulated
// cluster. They start no process: the rules of the scenario say what they do.
//
//     agent --launch, kill--> SimLauncher --what does it do?--> TaskPlays --task_is--> Witness
//     agent --LaunchTasks, KillTask--> PlayedExecutors --launch, kill--> SimLauncher
//     agent --Update--> ContainerStatuses --Update with a container--> network
//
// All of them run in the simulator's launcher, so its faults hit them and its usage counts them.
#pragma once

#include <cstdint>
#include <memory>

#include "engine/base/result.hpp"

namespace meseta {
class World;
}

namespace meseta::serving {

class Witness;

class PlayedTasks {
 public:
  // Call it before the first external task is launched. The world and the witness, which may be
  // null, must outlive the result, and the world must not run on without it. Refuses a rule with an
  // invalid regular expression.
  [[nodiscard]] static Result<std::unique_ptr<PlayedTasks>> create(World& world, std::uint64_t seed,
                                                                   Witness* witness);

  PlayedTasks() = default;
  PlayedTasks(const PlayedTasks&) = delete;
  PlayedTasks& operator=(const PlayedTasks&) = delete;
  virtual ~PlayedTasks() = default;
};

}  // namespace meseta::serving
