// WorldOptions holds the settings of a simulated cluster that are not part of its scenario.
#pragma once

#include <cstdint>
#include <functional>

#include "engine/base/time.hpp"

namespace meseta {

class Checker;
class Observer;
class QueueWatch;
class WorldHost;

// The feature flag in the header of a history file that marks a run with WorldOptions::assembled.
inline constexpr std::uint64_t kAssembledFeature = 1;
// The feature flag in the header of a history file that marks a direct simulation (`detail:
// placement`). Such a history is replayed by running the scenario again.
inline constexpr std::uint64_t kDirectFeature = 2;

struct WorldOptions {
  std::uint64_t seed = 1;
  // The global time at which the simulation begins. It is raised to the scenario's clock_offset_max
  // if it is lower.
  Time start;
  // If true, the run starts when all agents have registered, or after a minute at the latest.
  // Frameworks, faults and the scenario's times all begin then. If false, they begin together with
  // the agents.
  bool assembled = false;
  // How long the simulation continues after the last task has ended. Unused if the scenario has a
  // duration.
  Duration linger = seconds(1);
  Observer* observer = nullptr;
  Checker* checker = nullptr;  // A checker in addition to the built-in ones.
  bool thorough = false;       // If true, all checkers run and see each event. This is slow.
  // The initial interval at which the time series are sampled and the components' tables are
  // checked. The interval grows during a long run.
  Duration look_interval = milliseconds(100);
  // An observer of both the loop's queue and the agenda's queue, or null.
  QueueWatch* queues = nullptr;
  // Called every 1024 steps of the simulation, with the simulated time and the number of events so
  // far.
  std::function<void(Time now, std::uint64_t events)> progress;
  // Called when a failover begins and when it ends.
  std::function<void(bool begins)> failover;
  // For internal use: the host that runs the world step by step instead of World::run(), or null.
  WorldHost* host = nullptr;
  // Set this if no checker needs to see the individual tasks of jobs that are placed as a whole
  // (`detail: placement`). One task can then represent all tasks of its job.
  bool joins_tasks = false;
};

}  // namespace meseta
