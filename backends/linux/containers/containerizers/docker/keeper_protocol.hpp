// The keeper protocol is what meseta-docker adds to container/init_protocol.hpp.
//
//     meseta-docker FOLDER OWNER LIFE OUTPUT TIMEOUT ORDER...
//
// TIMEOUT is --docker-timeout in milliseconds. The files below are in FOLDER, and their names
// follow that of the file `docker`. With them the agent never has to wait for the engine.
#pragma once

namespace meseta::keeper_protocol {

// The engine's id of the container. Written before the container is started.
inline constexpr const char* kIdFile = ".id";
// What `docker inspect` says of the started container, without values that can be secret. Written
// before the file `docker`, if there is room.
inline constexpr const char* kInspectionFile = ".inspect";
// The memory limit in bytes, if the container has failed because of it. Written before the status.
inline constexpr const char* kOomFile = ".oom";
// The step `destroy`, as on the report pipe. Written after the status.
inline constexpr const char* kDestroyFile = ".destroy";
// A folder that exists if the keeper has mounted the covered folders. See keeper/image_volumes.hpp.
inline constexpr const char* kVolumesFolder = ".volumes";

// `meseta-docker --rescue FOLDER NOTES` runs a volume rescue: see keeper/volume_rescue.hpp. It
// closes its standard output when the volumes are held, and exits when it has saved them or cannot
// do so. Until a volume is saved, the folder NOTES has a file with the path at which it belongs.
inline constexpr const char* kRescue = "--rescue";

// An ORDER is `NAME=VALUE`, and says what the request in the plan cannot say. These are the names.
inline constexpr const char* kFolder = "folder";  // A volume's source, relative to the sandbox.
inline constexpr const char* kSharedFolder = "shared-folder";  // Relative to that of a group.
inline constexpr const char* kNeedsRoot = "needs-root";        // A field that works only for root.
inline constexpr const char* kVersion = "version";  // `MINOR PARAMETER`: the oldest API with it.
inline constexpr const char* kNetwork = "network";  // `NAME JSON`: a further network to join.
inline constexpr const char* kRefusal = "refusal";  // Why there is no request.
// `own`: the container gets the variables of this process, before those of the request.
inline constexpr const char* kVariables = "variables";
// A command that may contain a secret must not be in the request, which is stored. So the keeper
// gets the value of `Cmd` as JSON in this variable, and does not pass it on to the container.
inline constexpr const char* kSecretCommandVariable = "MESETA_SECRET_COMMAND";
// The program of the container starts only when that has a default route.
inline constexpr const char* kAwaitsNetwork = "awaits-network";
// The path in the container of a mount whose files must last. See keeper/image_volumes.hpp.
inline constexpr const char* kLastingMount = "lasting-mount";
// The folder in which an archive of a missing image is looked for, before the image is pulled.
inline constexpr const char* kImages = "images";
// An exit with 0 counts as a kill if the engine may have stopped the container.
inline constexpr const char* kTellsStops = "tells-stops";
// The agent's --docker-registry. The engine does not use it, which the error of a pull says.
inline constexpr const char* kRegistry = "registry";
// Thousandths of the engine's disk that should be free before a pull. See pulled_images.hpp.
inline constexpr const char* kFreeMilli = "free-milli";
// These have the value of the parameter.
inline constexpr const char* kEnvFile = "env-file";
inline constexpr const char* kLabelFile = "label-file";
inline constexpr const char* kSeccompFile = "security-opt";  // Only the path.
inline constexpr const char* kPlatform = "platform";
inline constexpr const char* kPull = "pull";

}  // namespace meseta::keeper_protocol
