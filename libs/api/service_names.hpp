// write_name_settings() adds the settings for hostname resolution to the task of a service
// instance.
//
// For a Docker container outside the private network, Docker creates /etc/hosts and
// /etc/resolv.conf, so the settings become Docker parameters. For all other containers with an
// image, the agent creates these files, so the settings become labels.
#pragma once

#include "services/state.hpp"

namespace mesos::v1 {
class TaskInfo;
}

namespace meseta::api {

void write_name_settings(const services::TaskSpec& task, const services::Instance& instance,
                         mesos::v1::TaskInfo& to);

}  // namespace meseta::api
