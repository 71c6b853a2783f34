// group_payloads() builds the executor and the tasks of the task group for a service instance that
// has steps or sidecars. The tasks start in this order:
//
//     sidecars with `before_steps` --start--> steps --finish--> other sidecars --start--> program
//
// All tasks share one sandbox, and the first task carries the files for it. The network and the
// persistent volume belong to the executor.
#pragma once

#include <string>

#include "services/host.hpp"

namespace meseta::api {

// Returns the payloads of the executor and of all tasks of the group. The arguments have the same
// meaning as for service_payload().
[[nodiscard]] services::Payloads group_payloads(const std::string& service,
                                                const services::TaskSpec& task,
                                                const services::Instance& instance, bool job);

}  // namespace meseta::api
