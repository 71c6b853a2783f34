// The keeper protocol is what meseta-docker, the "keeper" of a Docker container, adds to
// common/init_protocol.hpp.
//
//     meseta-docker FOLDER OWNER LIFE OUTPUT TIMEOUT ORDER...
//
// TIMEOUT is --docker-timeout in milliseconds. The files below are in FOLDER, and each constant is
// a suffix of the file name `docker`, as in `docker.id`. The agent reads these files instead of
// asking the Docker engine, so it never has to wait for the engine.
#pragma once

namespace meseta::keeper_protocol {

// The suffix of the file that holds the container's Docker id. The file is written before the
// container is started.
inline constexpr const char* kIdFile = ".id";
// The suffix of the file that holds the output of `docker inspect` for the started container,
// without values that can be secret. If there is enough disk space, the file is written before the
// file `docker`.
inline constexpr const char* kInspectionFile = ".inspect";
// The suffix of the file that holds the memory limit in bytes, if the container has failed by
// exceeding that limit. The file is written before the `status` file.
inline constexpr const char* kOomFile = ".oom";
// The suffix of the file that holds the line for the step `destroy`, in the format of the report
// pipe. The file is written after the `status` file.
inline constexpr const char* kDestroyFile = ".destroy";
// The suffix of a folder that exists if meseta-docker has mounted the container's covered folders.
// See keeper/image_volumes.hpp.
inline constexpr const char* kVolumesFolder = ".volumes";

// `meseta-docker --rescue FOLDER NOTES` runs a volume rescue (see keeper/volume_rescue.hpp). The
// process closes its standard output once the volumes are protected from removal. It exits when it
// has saved them or cannot do so. For each volume that is not saved yet, the folder NOTES has a
// file with the path at which the volume's files belong.
inline constexpr const char* kRescue = "--rescue";

// An ORDER is an argument `NAME=VALUE` for meseta-docker, which carries an instruction that the
// Docker request in the plan cannot express. The following constants are the NAMEs.
// The order `folder` names the source folder of a volume, relative to the sandbox. meseta-docker
// creates the folder if it is missing.
inline constexpr const char* kFolder = "folder";
// This order names a folder to create for a volume, relative to the sandbox of the task group's
// executor.
inline constexpr const char* kSharedFolder = "shared-folder";
// This order names a field of the task that works only if the container's user is root.
inline constexpr const char* kNeedsRoot = "needs-root";
// This order has the value `MINOR PARAMETER`, and says that PARAMETER needs at least version
// 1.MINOR of the Docker API.
inline constexpr const char* kVersion = "version";
// This order has the value `NAME JSON`, and names an additional network to join, with its endpoint
// settings.
inline constexpr const char* kNetwork = "network";
// This order holds the reason why the agent could not build the Docker request.
inline constexpr const char* kRefusal = "refusal";
// With the value `own`, this order passes the environment of meseta-docker to the container. The
// variables in the request take precedence.
inline constexpr const char* kVariables = "variables";
// The environment variable that passes a sensitive command to meseta-docker, as the JSON value of
// `Cmd`. Such a command must not be in the request, which is stored on disk. meseta-docker does not
// pass this variable on to the container.
inline constexpr const char* kSecretCommandVariable = "MESETA_SECRET_COMMAND";
// With this order, the container's program starts only when the container has a default route.
inline constexpr const char* kAwaitsNetwork = "awaits-network";
// This order gives the container path of a mount whose files must outlive the container. See
// keeper/image_volumes.hpp.
inline constexpr const char* kPersistentMount = "lasting-mount";
// This order names the folder that is searched for an archive of a missing image before the image
// is pulled.
inline constexpr const char* kImages = "images";
// With this order, an exit with code 0 counts as a kill if the Docker engine may have stopped the
// container.
inline constexpr const char* kDetectsStops = "tells-stops";
// This order holds the agent's --docker-registry. The Docker engine does not use that registry, and
// the error message of a failed pull points this out.
inline constexpr const char* kRegistry = "registry";
// This order says how many thousandths of the Docker engine's disk should be free before a pull.
// See pulled_images.hpp.
inline constexpr const char* kFreeMilli = "free-milli";
// Each of the following orders carries the value of the task's Docker parameter of the same name.
inline constexpr const char* kEnvFile = "env-file";
inline constexpr const char* kLabelFile = "label-file";
// This order carries only the path of the seccomp profile.
inline constexpr const char* kSeccompFile = "security-opt";
inline constexpr const char* kPlatform = "platform";
inline constexpr const char* kPull = "pull";

}  // namespace meseta::keeper_protocol
