// group_payloads() is the executor and the tasks of an instance that has steps or sidecars.
//
//     sidecars with `before_steps` --start--> steps --finish--> other sidecars --start--> program
//
// They share one sandbox, and the first of them brings the files. The executor has the network and
// the volume.
#pragma once

#include <string>

#include "services/host.hpp"

namespace meseta::api {

// The arguments are those of service_payload().
[[nodiscard]] services::Payloads group_payloads(const std::string& service,
                                                const services::TaskSpec& task,
                                                const services::Instance& instance, bool job);

}  // namespace meseta::api
