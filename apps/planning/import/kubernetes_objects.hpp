// KubernetesCluster reads a cluster's objects, as kubectl or the API server writes them and in any
// order, into a ClusterSnapshot. Each namespace becomes a framework with a role of the same name.
#pragma once

#include <memory>
#include <string>

#include "planning/import/cluster_snapshot.hpp"
#include "text/text_stream.hpp"

namespace meseta::planning {

namespace kubernetes {
class ClusterReader;
}

class KubernetesCluster {
 public:
  explicit KubernetesCluster(ClusterSnapshot& into);
  ~KubernetesCluster();

  // Reads the objects of one file. An error message begins with `source`.
  [[nodiscard]] Result<void> read(TextStream& text, const std::string& source);
  // Completes the snapshot. Call it once, after all files have been read.
  void finish();

 private:
  std::unique_ptr<kubernetes::ClusterReader> reader_;
};

}  // namespace meseta::planning
