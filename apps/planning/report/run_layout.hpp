// RunLayout holds the facts about a scenario that the output files of a run need: the agents,
// frameworks and faults, each identified by its index.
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
    // The cluster-wide number of the agent's first CPU. Every agent gets at least one number, even
    // if it has no CPUs.
    std::int64_t first_cpu = 0;
  };
  struct Framework {
    std::string name;
    std::string role;
    // True if the framework replays a log of parallel jobs. See replays_jobs().
    bool has_jobs = false;
    bool starts_whole = false;
  };
  struct Fault {
    std::string label;
    Duration from;
    // The time at which the fault heals. It equals `from` for an instantaneous fault, and is later
    // than the end of any run for a fault that never heals.
    Duration to;
    std::vector<std::uint32_t> agents;  // The indices of the affected agents, in ascending order.
  };
  // The times and the size of a job as recorded in the real cluster.
  struct RecordedJob {
    Duration submit;
    Duration wait;
    std::optional<Duration> runs;
    std::int64_t cpus_milli = 0;
  };

  std::vector<Agent> agents;
  std::vector<Framework> frameworks;
  std::vector<Fault> faults;  // The faults, sorted by their start time.
  Usage::Amounts total{};
  std::optional<Duration> duration;
  // `any_jobs` is true if at least one framework replays parallel jobs, and `only_jobs` if all
  // frameworks do.
  bool any_jobs = false;
  bool only_jobs = false;
  std::vector<RecordedJob> recorded = {};
  // `imported_from` and `imported_at` are copied from the scenario. They name the system from which
  // the scenario was imported, and the date of the imported data.
  std::string imported_from = {};
  std::string imported_at = {};
};

RunLayout layout_of(const Scenario& scenario);

// Returns true if the framework's load is a log of parallel jobs. The report then counts jobs
// instead of tasks.
bool replays_jobs(const Scenario& scenario, const FrameworkSpec& framework);
// Returns true if some job in the scenario's traces has a wait time that was recorded in the real
// cluster.
bool has_recorded_waits(const Scenario& scenario);
// Returns true if the scenario was imported from a real cluster and has that cluster's recorded
// wait times.
bool replays_imported_log(const Scenario& scenario);

}  // namespace meseta::planning
