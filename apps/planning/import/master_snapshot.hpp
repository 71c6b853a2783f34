// The snapshot of a master is what a scenario can have of the master's pages, and what it loses.
#pragma once

#include "planning/import/cluster_snapshot.hpp"
#include "planning/import/master_services.hpp"
#include "text/page_values.hpp"

namespace meseta::planning {

// Returns false, and changes nothing, if the JSON is none of those in master_pages.hpp.
bool add_master_page(Json page, MasterServices& services, ClusterSnapshot& into);

}  // namespace meseta::planning
