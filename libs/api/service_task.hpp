// service_payload() builds the TaskInfo for an instance of a service, or for a run of a job.
#pragma once

#include <string>

#include "engine/base/text.hpp"
#include "services/change_facts.hpp"
#include "services/instance.hpp"
#include "services/stack.hpp"

namespace meseta::api {

// Returns the serialized TaskInfo, without the agent id and the resources, which FrameworkCodec
// adds. The templates in `task` must already be filled in.
[[nodiscard]] Text service_payload(const std::string& service, const services::TaskSpec& task,
                                   const services::Instance& instance, bool job = false);

// Returns the address at which this instance reaches the agent that has the address `address`. The
// two differ if `address` is a loopback address and the instance is in a Docker network, where
// loopback would mean the container itself.
[[nodiscard]] std::string address_for(const services::TaskSpec& task,
                                      const services::Instance& instance,
                                      const std::string& address);

// Returns the facts about a service instance that can be read from its task. The agent is not
// filled in. The result shares no memory with `task`.
[[nodiscard]] services::ChangeFacts::RunningTask running_task(const TaskInfo& task);

}  // namespace meseta::api
