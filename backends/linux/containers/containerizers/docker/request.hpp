// docker_request() translates a task's container description into the request that creates the
// container in Docker:
//
//     shell command     runs as /bin/sh -c VALUE, which replaces the image's entrypoint
//     other command     its value and arguments are passed to the image's entrypoint; without
//                       them, the image's default command is used
//     resources         cpus become CPU shares, and also a quota if limited; mem becomes a limit
//     network           is host, bridge, none, or the name of a Docker network
//     ports             host ports must be among the task's `ports` resources
//     volumes           relative paths are resolved in the sandbox
//     rights            user, capabilities, seccomp and limits are set by rights.hpp
//     parameters        are flags of `docker run` (parameters.hpp), and override all of the above
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "api/command.hpp"
#include "backends/linux/containers/common/config.hpp"
#include "backends/linux/containers/common/default_dns.hpp"
#include "backends/linux/containers/common/isolator.hpp"
#include "engine/base/time.hpp"

namespace meseta {

class Gpus;

struct DockerOptions {
  std::string socket = "/var/run/docker.sock";
  // The Docker configuration that holds registry logins, as JSON or as the path of a file.
  std::string config;
  // If true, the agent removes its Docker containers that have no task folder.
  bool kill_orphans = true;
  // The path at which Docker containers see their sandbox.
  std::string sandbox_folder = "/mnt/mesos/sandbox";
  // If true, containers are limited to their `cpus`, even if processors are idle.
  bool cfs_quota = false;
  Duration timeout = minutes(2);  // How long to wait for each answer of the Docker engine.
  // The isolator `disk/du`, or null if the agent does not use it.
  std::shared_ptr<const Isolator> volume_quota;
  // The next three fields have the same meaning as the fields of these names in IsolationOptions.
  std::string seccomp_folder;
  std::string seccomp_profile;
  std::shared_ptr<const Gpus> gpus;
  bool no_new_privileges = false;  // True if the agent uses the isolator `linux/nnp`.
  // The capabilities that a task may request in `linux_info` in addition to Docker's default set,
  // with one bit per capability.
  std::uint64_t allowed_capabilities = 0;
  std::shared_ptr<AgentNetwork> private_network;
  std::string images = {};  // The absolute path of --images-dir, or empty if that flag is not set.
  std::string registry = {};  // The value of --docker-registry, or empty if it is Docker Hub.
  // The part of the Docker engine's disk that should stay free, in thousandths. Pulled images are
  // removed while less is free.
  std::int64_t free_milli = 150;
  DefaultDns dns = {};
};

// DockerFolders are the paths that are stored in a container's labels, so that the agent can find
// the container again.
struct DockerFolders {
  std::string work;  // The agent's work folder.
  // The path of the TaskFolder, in which the agent records the task's container. It is not the
  // task's sandbox.
  std::string task;
};
// The Docker label whose value is the container's id, a space, and the path of its TaskFolder.
inline constexpr const char* kFolderLabel = "meseta.folder";
// The label by which an agent finds its own containers.
inline constexpr const char* kAgentLabel = "meseta.agent";
// Returns the value of kAgentLabel for the agent whose work folder is `work`.
[[nodiscard]] std::string agent_label(const std::string& work);
[[nodiscard]] std::string docker_name(const std::string& container);

struct DockerRequest {
  std::string body;  // The body for POST /containers/create.
  // Extra instructions for meseta-docker, each as `NAME=VALUE`. See keeper_protocol.hpp.
  std::vector<std::string> orders;
};

// Returns the request that creates the container. The task's environment variables are not
// included. Returns an error if the task asks for something that it may not have.
[[nodiscard]] Result<DockerRequest> docker_request(const ContainerConfig& container,
                                                   const api::Command& command,
                                                   const DockerFolders& folders,
                                                   const DockerOptions& options);

// Returns the body for POST /containers/ID/update that gives a container the new `resources`.
// `limit` is the current memory limit in bytes. That limit is never lowered, because the container
// may be using all of it.
[[nodiscard]] std::string docker_update(const ContainerConfig& resources, std::int64_t limit,
                                        const DockerOptions& options);

}  // namespace meseta
