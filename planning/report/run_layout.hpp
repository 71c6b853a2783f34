// RunLayout is what the files of a run say about its scenario: agents, frameworks and faults, by
// their indices.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/time.hpp"
#include "model/results/usage.hpp"
#include "model/scenario/scenario.hpp"

namespace meseta::cli {

struct RunLayout {
  struct Agent {
    std::string name;
    Usage::Amounts has{};
    std::int64_t first_cpu = 0;  // CPUs are numbered through the cluster. Each agent has a number.
  };
  struct Framework {
    std::string name;
    std::string role;
  };
  struct Fault {
    std::string label;
    Duration from;
    Duration to;  // `from` if it has no duration. Later than any run if it does not heal.
    std::vector<std::uint32_t> agents;  // Ascending.
  };

  std::vector<Agent> agents;
  std::vector<Framework> frameworks;
  std::vector<Fault> faults;  // In the order of their beginnings.
  Usage::Amounts total{};
  std::optional<Duration> duration;
};

RunLayout layout_of(const Scenario& scenario);

}  // namespace meseta::cli
