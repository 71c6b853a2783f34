// service_payload() is the TaskInfo of an instance of a service, or of a run of a job.
#pragma once

#include <string>

#include "engine/base/text.hpp"
#include "services/instance.hpp"
#include "services/stack.hpp"

namespace meseta::api {

// As protobuf, without agent and resources, which FrameworkCodec adds.
[[nodiscard]] Text service_payload(const std::string& service, const services::TaskSpec& task,
                                   const services::Instance& instance);

}  // namespace meseta::api
