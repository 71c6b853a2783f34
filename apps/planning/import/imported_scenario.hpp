// ImportedScenario holds the contents of the files that are generated from a ClusterSnapshot. The
// contents have been parsed again, so they are known to be a valid scenario.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "planning/import/cluster_snapshot.hpp"
#include "planning/import/price_table.hpp"
#include "planning/import/snapshot_simplifier.hpp"

namespace meseta::planning {

struct ImportOptions {
  std::string scenario_path;
  // The path of the task list, which must be in the folder of `scenario_path`.
  std::string task_path;
  bool anonymous = false;
  SimplifyOptions simplify;
  std::optional<PriceTable> prices = {};
  // The currency of the scenario. If it is empty, the currency of `prices` is used.
  std::string currency = {};
  bool most_allocated = false;
};

struct ImportedScenario {
  std::string yaml;
  std::string task_list;  // The content of the task list file, or empty if there are no tasks.
  std::string summary;    // A one-line summary, such as `40 agents, 3 frameworks, ...`.
  std::vector<std::string> warnings;
  std::vector<std::string> hints = {};  // Advice on how to simulate the scenario's tasks faster.
};

// Converts the snapshot to the texts of a scenario and its task list. Writes no file.
[[nodiscard]] Result<ImportedScenario> import_snapshot(ClusterSnapshot snapshot,
                                                       const ImportOptions& options);

}  // namespace meseta::planning
