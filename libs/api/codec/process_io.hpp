// Ids of containers, and records of their input and output, as agents and their clients send them.
#pragma once

#include "api/agent_call.hpp"
#include "mesos/v1/agent/agent.pb.h"

namespace meseta::api {

// Ids become names of folders, so few characters are allowed.
[[nodiscard]] Result<ContainerPath> container_path(const mesos::v1::ContainerID& id);
void write(const ContainerPath& path, mesos::v1::ContainerID& to);

[[nodiscard]] Result<void> check_window(const mesos::v1::TTYInfo& terminal);
void write(WindowSize size, mesos::v1::TTYInfo& to);

[[nodiscard]] Result<ProcessIo> process_io(const mesos::v1::agent::ProcessIO& from);
void write(const ProcessIo& io, mesos::v1::agent::ProcessIO& to);

}  // namespace meseta::api
