// ExternalFigures holds the measurements of external frameworks that goals can refer to.
//
// The figures describe what really happened on the machines, regardless of what the master or the
// framework knows.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "model/results/goals.hpp"
#include "model/results/measures.hpp"

namespace meseta {

inline constexpr std::string_view kExternalGroup = "external.";

struct ExternalFigures {
  std::uint64_t frameworks = 0;
  std::uint64_t launched = 0;  // All launched tasks, including those that never reached a machine.
  std::uint64_t running = 0;
  std::uint64_t running_max = 0;
  std::uint64_t finished = 0;
  std::uint64_t failed = 0;
  std::uint64_t killed = 0;
  std::uint64_t lost = 0;
  // The outage measured over the scenario's duration. It is empty until that duration has passed.
  Outage outage;
};

inline std::vector<NamedMeasure> measures(const ExternalFigures& figures) {
  std::vector<NamedMeasure> all{
      {"external.frameworks", Measure::count(figures.frameworks)},
      {"external.tasks.launched", Measure::count(figures.launched)},
      {"external.tasks.running", Measure::count(figures.running)},
      {"external.tasks.running_max", Measure::count(figures.running_max)},
      {"external.tasks.finished", Measure::count(figures.finished)},
      {"external.tasks.failed", Measure::count(figures.failed)},
      {"external.tasks.killed", Measure::count(figures.killed)},
      {"external.tasks.lost", Measure::count(figures.lost)},
  };
  for (const auto& [path, measure] : measures(FrameworkSummary{.outage = figures.outage})) {
    if (is_about_outages({.path = path}))
      all.push_back({std::string(kExternalGroup) + path, measure});
  }
  return all;
}

inline bool is_external(const Goal& goal) { return goal.path.starts_with(kExternalGroup); }

// Checks `goal` against the figures. The goal must satisfy is_external().
GoalResult evaluate(const Goal& goal, const ExternalFigures& figures);

}  // namespace meseta
