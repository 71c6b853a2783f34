// ImportedScenario is the files that a snapshot becomes. They have been read back, so they are a
// valid scenario.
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
  std::string task_path;  // In the same folder.
  bool anonymous = false;
  SimplifyOptions simplify;
  std::optional<PriceTable> prices = {};
  std::string currency = {};  // Empty: that of the prices.
  bool most_allocated = false;
};

struct ImportedScenario {
  std::string yaml;
  std::string task_list;  // Empty if there are no tasks.
  std::string summary;    // `40 agents in 12 classes, ...`
  std::vector<std::string> warnings;
  std::vector<std::string> hints = {};  // How its tasks are simulated faster.
};

// It writes no file.
[[nodiscard]] Result<ImportedScenario> import_snapshot(ClusterSnapshot snapshot,
                                                       const ImportOptions& options);

}  // namespace meseta::planning
