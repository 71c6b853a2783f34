// This file translates the ContainerSettings of a service into the TaskInfo fields and labels that
// each containerizer understands.
#pragma once

#include "services/container_settings.hpp"

namespace mesos::v1 {
class TaskInfo;
}

namespace meseta::api {

// Adds the settings in `from` to the task `to`. The task's command and container must already be
// set.
void write_container_settings(const services::ContainerSettings& from, mesos::v1::TaskInfo& to);

}  // namespace meseta::api
