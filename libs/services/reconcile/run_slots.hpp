// The slots of a job are the indexes of its present run. job_runs.hpp says which of them are filled
// next. An instance keeps its slot until it ends, so no update replaces it.
#pragma once

#include "services/reconcile/assignment.hpp"

namespace meseta::services {

[[nodiscard]] Assignments assign_runs(Service& job);

}  // namespace meseta::services
