// The source of services is how the metrics and the timeline of a master read its namespaces.
#pragma once

#include "backends/linux/daemon/metrics/service_metrics.hpp"
#include "backends/linux/services/master/cluster_services.hpp"
#include "engine/master/master.hpp"

namespace meseta {

class MasterUse;

// Both must outlive its last use.
[[nodiscard]] ServiceSource service_source_of(const ClusterServices& cluster, const MasterUse& use,
                                              const Master& master);

}  // namespace meseta
