// waits.hpp defines the part of a summary that describes the tasks that had to wait for an agent.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/base/time.hpp"

namespace meseta {

// The reasons why the agents of one class could not run a task, with the number of agents for each
// reason.
struct ClassReasons {
  struct Count {
    std::string reason;  // A keyword such as too-large, no-cpus or no-mem.
    std::uint64_t agents = 0;

    friend bool operator==(const Count&, const Count&) = default;
  };
  std::string agent_class;
  std::vector<Count> counts;

  friend bool operator==(const ClassReasons&, const ClassReasons&) = default;
};

struct WaitReport {
  std::string framework;
  std::string task;
  Duration waited;       // The time until the task was placed or withdrawn, or until the run ended.
  bool pending = false;  // True if the task was never placed.
  // The most common reason among the agents, or too-large if all agents are too small for the task.
  std::string reason;
  std::vector<ClassReasons> classes;

  friend bool operator==(const WaitReport&, const WaitReport&) = default;
};

// Statistics about the tasks that waited for the same reason.
struct WaitGroup {
  std::string reason;
  std::uint64_t tasks = 0;
  std::uint64_t unplaced = 0;
  Duration mean;
  Duration max;
  std::string example;  // The name of the task that waited longest.

  friend bool operator==(const WaitGroup&, const WaitGroup&) = default;
};

}  // namespace meseta
