// This file converts container ids and the records of a container's input and output, which agents
// and their clients exchange, from and to protobuf.
#pragma once

#include "api/agent_call.hpp"
#include "mesos/v1/agent/agent.pb.h"

namespace meseta::api {

// Validates a container id and returns its path. Only letters, digits, `-` and `_` are allowed,
// because ids are used as folder names.
[[nodiscard]] Result<ContainerPath> container_path(const mesos::v1::ContainerID& id);
void write(const ContainerPath& path, mesos::v1::ContainerID& to);

[[nodiscard]] Result<void> check_window(const mesos::v1::TTYInfo& terminal);
void write(WindowSize size, mesos::v1::TTYInfo& to);

[[nodiscard]] Result<ProcessIo> process_io(const mesos::v1::agent::ProcessIO& from);
void write(const ProcessIo& io, mesos::v1::agent::ProcessIO& to);

}  // namespace meseta::api
