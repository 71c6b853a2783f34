// This file creates the ServiceSource through which a master's metrics and timeline read its
// namespaces.
#pragma once

#include "backends/linux/daemon/metrics/service_metrics.hpp"
#include "backends/linux/services/master/cluster_services.hpp"
#include "engine/master/master.hpp"

namespace meseta {

class MasterUse;

// Returns a source that reads from `cluster`, `use` and `master`. All three must outlive every use
// of the source.
[[nodiscard]] ServiceSource service_source_of(const ClusterServices& cluster, const MasterUse& use,
                                              const Master& master);

}  // namespace meseta
