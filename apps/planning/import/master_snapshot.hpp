// add_master_page() adds the content of a master's page to a ClusterSnapshot, and records as losses
// whatever a scenario cannot represent.
#pragma once

#include "planning/import/cluster_snapshot.hpp"
#include "planning/import/master_services.hpp"
#include "text/page_values.hpp"

namespace meseta::planning {

// Returns false, and changes nothing, if `page` is not one of the pages or API answers that
// master_pages.hpp lists.
bool add_master_page(Json page, MasterServices& services, ClusterSnapshot& into);

}  // namespace meseta::planning
