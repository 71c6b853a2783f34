// ExternalFigures are the numbers that goals can name about external frameworks.
//
// They say what is true on the machines, whatever the master or the framework knows of it.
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
  std::uint64_t launched = 0;  // Also the tasks that have never reached a machine.
  std::uint64_t running = 0;
  std::uint64_t running_max = 0;
  std::uint64_t finished = 0;
  std::uint64_t failed = 0;
  std::uint64_t killed = 0;
  std::uint64_t lost = 0;
  // The outage during the scenario's duration. It is empty until that duration has passed.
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

// The goal must be an external one.
GoalResult evaluate(const Goal& goal, const ExternalFigures& figures);

}  // namespace meseta
