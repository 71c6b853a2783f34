// KubernetesCluster is the objects of a cluster, as kubectl or the API server write them, in any
// order. A namespace becomes a framework with a role of the same name.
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

  // Errors begin with `source`.
  [[nodiscard]] Result<void> read(TextStream& text, const std::string& source);
  // Call it once, after all files.
  void finish();

 private:
  std::unique_ptr<kubernetes::ClusterReader> reader_;
};

}  // namespace meseta::planning
