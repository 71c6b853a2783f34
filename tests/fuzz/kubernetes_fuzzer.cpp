// Fuzzes the readers of the objects of Kubernetes, as a cluster and as manifests.
#include <string>
#include <tuple>

#include "planning/import/imported_scenario.hpp"
#include "planning/import/kubernetes_stream.hpp"
#include "planning/import/snapshot_reader.hpp"
#include "planning/manifests/kubernetes_manifests.hpp"
#include "tests/fuzz/fuzzer.hpp"

namespace meseta {

void fuzz(std::string_view input) {
  const std::string text(input);
  if (!planning::kubernetes::has_objects(text)) return;
  planning::SnapshotReader cluster;
  if (cluster.add(text, "input")) {
    std::ignore = planning::import_snapshot(cluster.finish(),
                                            {.scenario_path = "c.yaml", .task_path = "c.csv"});
  }
  const Scenario scenario;
  planning::Manifests manifests;
  planning::kubernetes::ManifestReader reader(scenario, "default", manifests);
  if (reader.read(text, "input")) std::ignore = reader.finish();
}

}  // namespace meseta
