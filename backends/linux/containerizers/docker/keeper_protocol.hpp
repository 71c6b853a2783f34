// The keeper protocol is what meseta-docker adds to container/init_protocol.hpp.
//
//     meseta-docker FOLDER OWNER LIFE OUTPUT TIMEOUT
//
// TIMEOUT is --docker-timeout in milliseconds. The files below are in FOLDER, and their names
// follow that of the file `docker`. With them the agent never has to wait for the engine.
#pragma once

namespace meseta::keeper_protocol {

// The engine's id of the container. Written before the container is started.
inline constexpr const char* kIdFile = ".id";
// The memory limit in bytes, if the container has failed because of it. Written before the status.
inline constexpr const char* kOomFile = ".oom";
// The step `destroy`, as on the report pipe. Written after the status.
inline constexpr const char* kDestroyFile = ".destroy";

}  // namespace meseta::keeper_protocol
