// waits.hpp has the part of a summary about tasks that had to wait for an agent.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/base/time.hpp"

namespace meseta {

// Why the agents of a class could not take a task.
struct ClassReasons {
  struct Count {
    std::string reason;  // too-large, no-cpus, no-mem, …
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
  Duration waited;       // Until it was placed or withdrawn, or the run ended.
  bool pending = false;  // It was never placed.
  std::string reason;    // Most common reason, or too-large if all agents are too small.
  std::vector<ClassReasons> classes;

  friend bool operator==(const WaitReport&, const WaitReport&) = default;
};

// Tasks that waited for the same reason.
struct WaitGroup {
  std::string reason;
  std::uint64_t tasks = 0;
  std::uint64_t unplaced = 0;
  Duration mean;
  Duration max;
  std::string example;  // The task that waited longest.

  friend bool operator==(const WaitGroup&, const WaitGroup&) = default;
};

}  // namespace meseta
