// SnapshotReader builds one ClusterSnapshot from several files. It detects the format of each file
// from its content.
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

  // Adds the content of one file. An error message begins with `source`. The reader must not be
  // used after an error.
  [[nodiscard]] Result<void> add(const std::string& content, const std::string& source);
  [[nodiscard]] Result<void> add(Json document, const std::string& source);
  // Adds a master's services, as MasterServices::read() does. Call it before adding the master's
  // state.
  void add_services(Json page, std::optional<std::vector<AbilityGroup>> groups);
  // Reads and adds the file at `path`, or standard input if `path` is `-`. A file with Kubernetes
  // objects is streamed, so it can have any size.
  [[nodiscard]] Result<void> add_file(const std::string& path);
  // Adds a file, or a folder that contains a master's usage files or Kubernetes objects.
  [[nodiscard]] Result<void> add_path(const std::string& path);

  // Returns the finished snapshot. Call it once, after all files have been added.
  [[nodiscard]] ClusterSnapshot finish();

 private:
  [[nodiscard]] Result<void> add_kubernetes(TextStream text, const std::string& source);
  [[nodiscard]] Result<void> check_added(SourceSystem system, const std::string& source);

  ClusterSnapshot snapshot_;
  MasterServices services_;
  SlurmCluster slurm_{snapshot_};
  HistoryReader history_;
  KubernetesCluster kubernetes_{snapshot_};
};

}  // namespace meseta::planning
