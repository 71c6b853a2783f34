// Container holds the container settings that a task requests. They are read from the task's
// payload.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "api/secret.hpp"
#include "engine/base/result.hpp"
#include "engine/event/info.hpp"

namespace mesos::v1 {
class TTYInfo;
}

namespace meseta::api {

struct WindowSize {
  std::uint16_t rows = 0;
  std::uint16_t columns = 0;
};
[[nodiscard]] WindowSize window_of(const mesos::v1::TTYInfo& terminal);

// If a task runs as root in the Mesos containerizer and has this label with the value `true`, it
// stays root even if its image specifies another user. With Docker, the parameter `user` does the
// same.
inline constexpr const char* kIgnoreImageUserLabel = "meseta.ignore_image_user";
// If a task has this label with the value `true`, its arguments replace the whole command of its
// image, as in Docker.
inline constexpr const char* kReplacesCommandLabel = "meseta.replaces_command";

// If a task or a custom executor has this label, the agent drops its privileges. A master with
// accounts adds the label, and no other label can override it.
inline constexpr const char* kConfinedLabel = "meseta.confined";

// The value of this label is the task's address in the private network. The agent connects the
// container only if the master has assigned this address to that agent.
inline constexpr const char* kPrivateAddressLabel = "meseta.private_address";

struct Container {
  enum class Type : std::uint8_t { Any, Mesos, Docker };
  struct Volume {
    enum class From : std::uint8_t {
      Host,     // A path on the host.
      Sandbox,  // A path in the sandbox of the task.
      // A path in the executor's sandbox, which the tasks of the executor's task groups can share.
      Parent,
      Docker,  // A volume of the Docker engine; `path` is its name.
      Other,   // A missing or unsupported source.
      Secret,
      Image,  // The content of an image; `path` is the image's name.
      // A host path that the agent itself has prepared. A task cannot request this source.
      Provided,
    };
    From from = From::Host;
    std::string path;
    std::string target;  // The path at which the volume is mounted in the container.
    bool read_only = false;
    // The direction in which mounts that are later created below `path` propagate between the host
    // and the container.
    enum class Propagation : std::uint8_t { None, FromHost, Both };
    Propagation propagation = Propagation::None;
    // The driver of a Docker volume. If empty, Docker's default driver is used.
    std::string driver;
    std::vector<std::pair<std::string, std::string>> driver_options;
    Secret secret;
  };
  struct Limit {
    std::string name;  // The name of the limit as in setrlimit(2), without the prefix `RLIMIT_`.
    std::optional<std::uint64_t> soft;
    // If both `soft` and `hard` are absent, the resource is unlimited.
    std::optional<std::uint64_t> hard;
  };

  // The settings that are specific to the Docker engine.
  struct Docker {
    struct Port {
      std::uint32_t host = 0;
      std::uint32_t container = 0;
      std::string protocol;  // `tcp`, `udp` or `sctp`.
    };
    std::string network = "host";  // `host`, `bridge`, `none`, or the name of a network.
    std::vector<Port> ports;
    bool privileged = false;
    // If true, the image is pulled even if it is cached. This also applies to containers that
    // Docker does not run.
    bool force_pull = false;
    // A Docker configuration file with registry logins. If it is not set, the agent's configuration
    // is used.
    Secret login;
    // Additional flags for `docker run`, as pairs of name and value.
    std::vector<std::pair<std::string, std::string>> parameters;
  };

  // A named network that the container joins, from `network_infos`.
  struct Network {
    std::string name;
    std::vector<Docker::Port> ports;
    std::string info;  // The network's complete NetworkInfo, as JSON.
  };

  Type type = Type::Any;
  std::string hostname;
  std::string image;  // The name of the image. Empty if the container has no image.
  // True if the image is an Appc image instead of a Docker image. Such an image cannot be pulled.
  bool appc = false;
  std::vector<Volume> volumes;
  std::vector<Limit> limits;
  // The effective capabilities and, in `bounding`, the bounding set. Bit N stands for Linux
  // capability N. If absent, the agent's default is used.
  std::optional<std::uint64_t> capabilities;
  std::optional<std::uint64_t> bounding;
  // True if the container shares the PID namespace of the agent, or of the other tasks of its
  // executor.
  bool share_pid_namespace = false;
  bool share_ipc_namespace = false;  // True if the container shares the agent's IPC namespace.
  bool own_pid_namespace = false;  // True if the task explicitly asks not to share a PID namespace.
  bool own_ipc_namespace = false;
  // The size of the shared memory in bytes. If 0, the agent's default is used.
  std::uint64_t shared_memory = 0;
  std::string seccomp;  // The name of the seccomp profile. If empty, the agent's default is used.
  bool seccomp_unconfined = false;
  Docker docker;
  // The named networks that the container joins. A task of a task group that names no network gets
  // its executor's networks.
  std::vector<Network> networks;
  // True if a NetworkInfo without a name maps a host port to a different container port.
  bool maps_ports = false;
  // The reason why no agent can create this container. Empty if there is no such reason.
  std::string problem;
  // The limits up to which the task may exceed its requested CPUs and memory, in thousandths of a
  // CPU and of a megabyte. INT64_MAX means unlimited.
  std::optional<std::int64_t> cpus_max;
  std::optional<std::int64_t> mem_max;
  // The initial size of the task's terminal. Empty if the task has no terminal.
  std::optional<WindowSize> terminal;
  bool ignores_image_user = false;
  bool shares_networks = false;  // True if `networks` were inherited from the task's executor.
  std::string executor_hostname;
  bool confined = false;
  // The container's address in the private network. Empty if the container is not in that network.
  std::string private_address;
  // The following fields are set by task labels, which container_labels.hpp describes.
  std::vector<std::string> extra_hosts;
  std::vector<std::string> resolver;
  std::vector<std::string> mounts;
  std::string working_folder;
  std::string image_user;
  bool read_only = false;
  // The path and the size in bytes of each tmpfs mount.
  std::vector<std::pair<std::string, std::uint64_t>> tmpfs;
  std::vector<std::string> added_capabilities;
  bool only_restricts = false;
  // If `only_restricts` is true, the task's bounding capabilities are stored here instead of in
  // `bounding`.
  std::optional<std::uint64_t> kept_capabilities;
  bool no_new_privileges = false;
  // The maximum number of processes. If 0, the agent's limit applies.
  std::uint32_t processes_max = 0;
  // The signal that stops the container. If empty, the image's stop signal is used.
  std::string stop_signal;
  std::vector<std::pair<std::string, std::string>> sysctls;
  std::vector<std::string> read_only_devices;
};

// Both overloads add kConfinedLabel to the payload, so that the agent drops the process's
// privileges.
void confine(TaskInfo& task);
void confine(ExecutorInfo& executor);

// Parses a ContainerInfo in JSON. An error message names the invalid field.
[[nodiscard]] Result<Container> parse_container(std::string_view json);

// Parses a CapabilityInfo in JSON into a bit mask in which bit N stands for Linux capability N.
[[nodiscard]] Result<std::uint64_t> parse_capabilities(std::string_view json);

// Returns the task's container settings, based on `defaults` if the task describes no container. If
// `task` describes an executor's process, returns the executor's container settings.
[[nodiscard]] Container container_of(const TaskInfo& task, const Container& defaults = {});

}  // namespace meseta::api
