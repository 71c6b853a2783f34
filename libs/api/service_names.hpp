// write_name_settings() tells the agent how the container of an instance resolves names.
//
// Outside the private network, Docker makes /etc/hosts and /etc/resolv.conf, and gets parameters.
// For all other containers with an image the agent makes these files, and gets labels.
#pragma once

#include "services/state.hpp"

namespace mesos::v1 {
class TaskInfo;
}

namespace meseta::api {

void write_name_settings(const services::TaskSpec& task, const services::Instance& instance,
                         mesos::v1::TaskInfo& to);

}  // namespace meseta::api
