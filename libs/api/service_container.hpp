// The ContainerSettings of a service, in the terms of each containerizer.
#pragma once

#include "services/container_settings.hpp"

namespace mesos::v1 {
class TaskInfo;
}

namespace meseta::api {

// `to` must have its command and its container.
void write_container_settings(const services::ContainerSettings& from, mesos::v1::TaskInfo& to);

}  // namespace meseta::api
