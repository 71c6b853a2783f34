// SnapshotReader makes one snapshot of several files. It tells their kinds by their content.
#pragma once

#include <string>

#include "planning/import/cluster_snapshot.hpp"
#include "planning/import/history_reader.hpp"
#include "planning/import/kubernetes_objects.hpp"
#include "planning/import/master_services.hpp"
#include "planning/import/slurm_cluster.hpp"
#include "text/page_values.hpp"

namespace meseta::planning {

class SnapshotReader {
 public:
  SnapshotReader() = default;
  SnapshotReader(const SnapshotReader&) = delete;
  SnapshotReader& operator=(const SnapshotReader&) = delete;

  // Errors begin with `source`. The reader must not be used after one.
  [[nodiscard]] Result<void> add(const std::string& content, const std::string& source);
  [[nodiscard]] Result<void> add(Json document, const std::string& source);
  // Adds the services of a master, as MasterServices::read() does. Call it before the state is
  // added.
  void add_services(Json page, std::optional<std::vector<AbilityGroup>> groups);
  // `-` is the standard input. A file of Kubernetes can have any size.
  [[nodiscard]] Result<void> add_file(const std::string& path);
  // A file, or a folder with the usage of a master or with objects of Kubernetes.
  [[nodiscard]] Result<void> add_path(const std::string& path);

  // Call it once, after all files.
  [[nodiscard]] ClusterSnapshot finish();

 private:
  [[nodiscard]] Result<void> add_kubernetes(TextStream text, const std::string& source);
  [[nodiscard]] Result<void> added(SeenSystem system, const std::string& source);

  ClusterSnapshot snapshot_;
  MasterServices services_;
  SlurmCluster slurm_{snapshot_};
  HistoryReader history_;
  KubernetesCluster kubernetes_{snapshot_};
};

}  // namespace meseta::planning
