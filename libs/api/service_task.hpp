// service_payload() is the TaskInfo of an instance of a service, or of a run of a job.
#pragma once

#include <string>

#include "engine/base/text.hpp"
#include "services/change_facts.hpp"
#include "services/instance.hpp"
#include "services/stack.hpp"

namespace meseta::api {

// As protobuf, without agent and resources, which FrameworkCodec adds. The templates of `task`
// are filled already.
[[nodiscard]] Text service_payload(const std::string& service, const services::TaskSpec& task,
                                   const services::Instance& instance, bool job = false);

// The address of an agent as this instance reaches it. In a network of Docker, a loopback address
// would be the container's own.
[[nodiscard]] std::string address_for(const services::TaskSpec& task,
                                      const services::Instance& instance,
                                      const std::string& address);

// What a task of a service says of its instance. It lacks the agent, and shares no memory with it.
[[nodiscard]] services::ChangeFacts::RunningTask running_task(const TaskInfo& task);

}  // namespace meseta::api
