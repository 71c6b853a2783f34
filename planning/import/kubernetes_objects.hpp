// Kubernetes objects are nodes, pods and resource quotas as `kubectl get -o json` or the API server
// writes them. A namespace becomes a framework with a role of the same name.
#pragma once

#include "planning/import/cluster_snapshot.hpp"
#include "text/page_values.hpp"

namespace meseta::cli {

// Reads one object or a list. Returns false, and changes nothing, for other JSON.
bool read_kubernetes_objects(Json document, ClusterSnapshot& into);

}  // namespace meseta::cli
