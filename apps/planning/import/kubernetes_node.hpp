// read_node() is a node of Kubernetes as an agent.
#pragma once

#include "planning/import/cluster_snapshot.hpp"
#include "planning/import/kubernetes_field.hpp"

namespace meseta::planning::kubernetes {

// Its cards are in `gpus`, and also under their own names.
[[nodiscard]] SeenAgent read_node(Field node);

}  // namespace meseta::planning::kubernetes
