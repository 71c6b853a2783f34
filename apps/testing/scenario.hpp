// Scenario is the input of one test: a cluster, the framework under test, faults and goals.
//
// The namespace is meseta::test, so that `testing::` always names GoogleTest.
#pragma once

#include <cstdint>
#include <iosfwd>
#include <string>
#include <vector>

#include "engine/base/time.hpp"
#include "model/scenario/fault.hpp"

namespace meseta::test {

// A fault has exactly one target: `.agents = "agent-0002"` (or "agent" for all agents), `.master =
// "leader"`, or `.framework` with the framework's name. docs/reference/faults.md lists the kinds of
// faults.
using Fault = FaultSpec;

struct Cluster {
  std::uint32_t agents = 3;
  std::string resources = "cpus:4;mem:4096";  // The resources of each agent.
  std::uint32_t masters = 1;
  Duration latency = milliseconds(1);  // The time that each message takes.

  friend bool operator==(const Cluster&, const Cluster&) = default;
};

struct Framework {
  // The name of the framework, and the name of its policy in the printed scenario.
  std::string name = "under-test";
  Duration failover_timeout = days(1);
  bool checkpoint = false;
  bool partition_aware = true;

  friend bool operator==(const Framework&, const Framework&) = default;
};

struct Scenario {
  Cluster cluster = {};
  Framework framework = {};
  std::vector<Fault> faults = {};
  // Conditions such as "tasks.running == 5", which must hold after the faults have healed.
  std::vector<std::string> goals = {};
  // The period within which the generators place faults. A run lasts at least this long.
  Duration duration = minutes(5);
  std::uint64_t seed = 1;

  friend bool operator==(const Scenario&, const Scenario&) = default;
};

// Returns the scenario file with which `meseta run --all-checks` repeats the test. The `duration`
// of the file includes the time that the cluster gets to recover.
[[nodiscard]] std::string to_yaml(const Scenario& scenario);

std::ostream& operator<<(std::ostream& out, const Cluster& cluster);
// Prints to_yaml().
std::ostream& operator<<(std::ostream& out, const Scenario& scenario);

}  // namespace meseta::test
