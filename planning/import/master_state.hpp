// The master's state is what Mesos and Meseta say about their cluster: the pages /state, /slaves,
// /frameworks, /roles and /weights, and the answers to GET_STATE, GET_ROLES, GET_WEIGHTS and
// GET_QUOTA. One JSON object can have the keys of several of them.
#pragma once

#include "planning/import/cluster_snapshot.hpp"
#include "text/page_values.hpp"

namespace meseta::planning {

// Each returns false, and changes nothing, if the JSON does not have its part.
bool read_master_state(Json page, ClusterSnapshot& into);
bool read_master_roles(Json page, ClusterSnapshot& into);

}  // namespace meseta::planning
