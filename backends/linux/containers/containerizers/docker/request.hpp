// docker_request() says to the Docker engine what a task asks of its container.
//
//     shell             /bin/sh -c VALUE, instead of the image's entrypoint
//     no shell          the value and the arguments go to the image's entrypoint; none: its default
//     resources         cpus are shares, and with a limit also a quota; mem is a limit
//     network           host, bridge, none, or the name of a network of the engine
//     ports             host ports must be among the `ports` resources of the task
//     volumes           relative paths are in the sandbox
//     rights            user, capabilities, seccomp and limits: see rights.hpp
//     parameters        flags of `docker run` (parameters.hpp), which override all of this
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
  std::string config;        // See ContainerPlan::Docker.
  bool kill_orphans = true;  // Remove containers of the agent that have no folder any more.
  std::string sandbox_folder = "/mnt/mesos/sandbox";  // The sandbox as containers see it.
  bool cfs_quota = false;         // Limit containers to their `cpus`, even if processors are idle.
  Duration timeout = minutes(2);  // For each answer of the engine.
  std::shared_ptr<const Isolator> volume_quota;  // `disk/du`, if the agent has it.
  // As in IsolationOptions.
  std::string seccomp_folder;
  std::string seccomp_profile;
  std::shared_ptr<const Gpus> gpus;
  bool no_new_privileges = false;          // The agent has the isolator `linux/nnp`.
  std::uint64_t allowed_capabilities = 0;  // For `linux_info`, beyond the usual ones of Docker.
  std::shared_ptr<AgentNetwork> private_network;
  std::string images = {};    // The absolute path of --images-dir. Empty: there is none.
  std::string registry = {};  // The value of --docker-registry. Empty if it is Docker's own.
  // Pulled images are removed while fewer thousandths of the engine's disk are free.
  std::int64_t free_milli = 150;
  DefaultDns dns = {};
};

// What a container's labels say, so that its agent finds it again.
struct DockerFolders {
  std::string work;  // Of the agent.
  std::string task;  // See TaskFolder.
};
// Its value is the id of the container and the path of its folder (TaskFolder).
inline constexpr const char* kFolderLabel = "meseta.folder";
// The label by which an agent finds its own containers.
inline constexpr const char* kAgentLabel = "meseta.agent";
// Its value. `work`: the folder of the agent.
[[nodiscard]] std::string agent_label(const std::string& work);
[[nodiscard]] std::string docker_name(const std::string& container);

struct DockerRequest {
  std::string body;                 // Of POST /containers/create.
  std::vector<std::string> orders;  // See keeper_protocol.hpp.
};

// Without the task's variables. Refused: the task asks for something that it may not have.
[[nodiscard]] Result<DockerRequest> docker_request(const ContainerConfig& container,
                                                   const api::Command& command,
                                                   const DockerFolders& folders,
                                                   const DockerOptions& options);

// The body of POST /containers/ID/update, for other resources. The limit of the memory, `limit`
// bytes until now, only grows: the container may use all of it.
[[nodiscard]] std::string docker_update(const ContainerConfig& resources, std::int64_t limit,
                                        const DockerOptions& options);

}  // namespace meseta
