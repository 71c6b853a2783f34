// WorldOptions is what can be set for a simulated cluster in addition to its scenario.
#pragma once

#include <cstdint>
#include <functional>

#include "engine/base/time.hpp"

namespace meseta {

class Checker;
class Observer;
class QueueWatch;
class WorldHost;

// The feature in the head of a history whose run had WorldOptions::assembled.
inline constexpr std::uint64_t kAssembledFeature = 1;
// The same for a direct simulation. Its history is replayed by running the scenario again.
inline constexpr std::uint64_t kDirectFeature = 2;

struct WorldOptions {
  std::uint64_t seed = 1;
  Time start;  // The true time at the beginning. At least clock_offset_max.
  // Start the frameworks, the faults and the time of the run when all agents have registered, or
  // after a minute. Else they start together with the agents.
  bool assembled = false;
  Duration linger =
      seconds(1);  // Runs on after the last task. Unused if the scenario has a duration.
  Observer* observer = nullptr;
  Checker* checker = nullptr;  // A checker in addition to the built-in ones.
  bool thorough = false;       // Run all checkers, on each event. Slow.
  // First interval at which the series are sampled and the components' tables are checked.
  Duration look_interval = milliseconds(100);
  QueueWatch* queues = nullptr;  // Sees the queues of loop and agenda as one.
  // Called a few times per second of real time.
  std::function<void(Time now, std::uint64_t events)> progress;
  // Called when a failover begins and when it ends.
  std::function<void(bool begins)> failover;
  WorldHost* host = nullptr;  // Internal: it drives the world instead of run().
  // No checker needs the single tasks of jobs that are placed whole (`detail: placement`).
  bool joins_tasks = false;
};

}  // namespace meseta
