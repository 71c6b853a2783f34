// read_node() converts a Kubernetes node to an agent.
#pragma once

#include "planning/import/cluster_snapshot.hpp"
#include "planning/import/kubernetes_field.hpp"

namespace meseta::planning::kubernetes {

// The node's GPUs are counted in `gpus`, and also under their Kubernetes resource names.
[[nodiscard]] SnapshotAgent read_node(Field node);

}  // namespace meseta::planning::kubernetes
