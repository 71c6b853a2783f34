// The slots of a job are the indexes of its current run. job_runs.hpp says which indexes are
// launched next. An instance keeps its slot until it ends, so an update never replaces it.
#pragma once

#include "services/reconcile/assignment.hpp"

namespace meseta::services {

[[nodiscard]] Assignments assign_runs(Service& job);

}  // namespace meseta::services
