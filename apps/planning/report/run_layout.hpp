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

namespace meseta::planning {

struct RunLayout {
  struct Agent {
    std::string name;
    Usage::Amounts has{};
    std::int64_t first_cpu = 0;  // CPUs are numbered through the cluster. Each agent has a number.
  };
  struct Framework {
    std::string name;
    std::string role;
    bool has_jobs = false;  // See replays_jobs().
    bool starts_whole = false;
  };
  struct Fault {
    std::string label;
    Duration from;
    Duration to;  // `from` if it has no duration. Later than any run if it does not heal.
    std::vector<std::uint32_t> agents;  // Ascending.
  };
  // A job as it ran in the real cluster.
  struct RecordedJob {
    Duration submit;
    Duration wait;
    std::optional<Duration> runs;
    std::int64_t cpus_milli = 0;
  };

  std::vector<Agent> agents;
  std::vector<Framework> frameworks;
  std::vector<Fault> faults;  // In the order of their beginnings.
  Usage::Amounts total{};
  std::optional<Duration> duration;
  bool any_jobs = false;  // Of the frameworks, like `only_jobs`.
  bool only_jobs = false;
  std::vector<RecordedJob> recorded = {};
  std::string imported_from = {};  // As in the scenario, like the next.
  std::string imported_at = {};
};

RunLayout layout_of(const Scenario& scenario);

// Whether its load is a log of parallel jobs, which readers count by jobs and not by tasks.
bool replays_jobs(const Scenario& scenario, const FrameworkSpec& framework);
// Returns true if a job of a trace has the wait that it had in the real cluster.
bool has_recorded_waits(const Scenario& scenario);
// Whether it has the recorded waits of a real cluster, and that cluster.
bool replays_imported_log(const Scenario& scenario);

}  // namespace meseta::planning
