// Container is what a task asks of its container, read from the payload of the task.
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

// In the Mesos containerizer, a task of root with this label and the value `true` stays root,
// whatever user its image has. Docker has the parameter `user` for that.
inline constexpr const char* kIgnoreImageUserLabel = "meseta.ignore_image_user";
// With this one, the arguments of a task replace the whole command of its image, as in Docker.
inline constexpr const char* kReplacesCommandLabel = "meseta.replaces_command";

// With this one, the agent takes privileges from a task or a custom executor. A master with
// accounts sets it, and no other label undoes it.
inline constexpr const char* kConfinedLabel = "meseta.confined";

// Its value is the address of the task in the private network. The agent connects the container
// only if its master has said that this address is there.
inline constexpr const char* kPrivateAddressLabel = "meseta.private_address";

struct Container {
  enum class Type : std::uint8_t { Any, Mesos, Docker };
  struct Volume {
    enum class From : std::uint8_t {
      Host,     // A path on the host.
      Sandbox,  // A path in the sandbox of the task.
      Parent,   // A path in the sandbox of the executor, which the tasks of its groups can share.
      Docker,   // A volume of the Docker engine; `path` is its name.
      Other,    // A missing or unsupported source.
      Secret,
      Image,     // `path` is its name.
      Provided,  // A path on the host that the agent has made ready. No task can ask for it.
    };
    From from = From::Host;
    std::string path;
    std::string target;  // In the container.
    bool read_only = false;
    // Of mounts that are made below `path` later.
    enum class Propagation : std::uint8_t { None, FromHost, Both };
    Propagation propagation = Propagation::None;
    std::string driver;  // Of a Docker volume. Empty: the engine's default.
    std::vector<std::pair<std::string, std::string>> driver_options;
    Secret secret;
  };
  struct Limit {
    std::string name;  // As in setrlimit(2), without `RLIMIT_`.
    std::optional<std::uint64_t> soft;
    std::optional<std::uint64_t> hard;  // If both are absent, there is no limit.
  };

  // What only the Docker engine knows.
  struct Docker {
    struct Port {
      std::uint32_t host = 0;
      std::uint32_t container = 0;
      std::string protocol;  // `tcp`, `udp` or `sctp`.
    };
    std::string network = "host";  // Or `bridge`, `none`, or the name of a network.
    std::vector<Port> ports;
    bool privileged = false;
    bool force_pull = false;  // Also for images of containers that the engine does not run.
    Secret login;             // Docker's configuration with logins; none: that of the agent.
    std::vector<std::pair<std::string, std::string>> parameters;  // Flags of `docker run`.
  };

  // A network that is named in `network_infos`.
  struct Network {
    std::string name;
    std::vector<Docker::Port> ports;
    std::string info;  // Its whole NetworkInfo, as JSON.
  };

  Type type = Type::Any;
  std::string hostname;
  std::string image;  // Its name. Empty: no image.
  bool appc = false;  // The image is none of Docker, and cannot be pulled.
  std::vector<Volume> volumes;
  std::vector<Limit> limits;
  // Bit N is capability N of Linux. Absent: the default of the agent.
  std::optional<std::uint64_t> capabilities;
  std::optional<std::uint64_t> bounding;
  bool share_pid_namespace = false;  // With the agent, or with the other tasks of an executor.
  bool share_ipc_namespace = false;  // With the agent.
  bool own_pid_namespace = false;    // It says that it shares none.
  bool own_ipc_namespace = false;
  std::uint64_t shared_memory = 0;  // Bytes. 0: the default of the agent.
  std::string seccomp;              // Name of a profile. Empty: the default of the agent.
  bool seccomp_unconfined = false;
  Docker docker;
  std::vector<Network> networks;  // For a task of a group that names none, those of its executor.
  bool maps_ports = false;  // Outside of these networks, a port of the host leads to another one.
  std::string impossible;   // Why no agent can make this container; empty: some can.
  // Limits above the requested resources, in thousandths. INT64_MAX: no limit.
  std::optional<std::int64_t> cpus_max;
  std::optional<std::int64_t> mem_max;
  std::optional<WindowSize> terminal;  // Its first size. None: the task has no terminal.
  bool ignores_image_user = false;
  bool shares_networks = false;  // `networks` are those of its executor.
  std::string executor_hostname;
  bool confined = false;
  std::string private_address;  // Empty: it is not in the private network.
  // See container_labels.hpp.
  std::vector<std::string> extra_hosts;
  std::vector<std::string> resolver;
  std::vector<std::string> mounts;
  std::string working_folder;
  std::string image_user;
  bool read_only = false;
  std::vector<std::pair<std::string, std::uint64_t>> tmpfs;  // With their bytes.
  std::vector<std::string> added_capabilities;
  bool only_restricts = false;
  // With `only_restricts` this holds the bounding capabilities, in place of `bounding`.
  std::optional<std::uint64_t> kept_capabilities;
  bool no_new_privileges = false;
  std::uint32_t processes_max = 0;  // 0: the limit of the agent.
  std::string stop_signal;          // Empty: the signal of the image.
  std::vector<std::pair<std::string, std::string>> sysctls;
  std::vector<std::string> read_only_devices;
};

// These add kConfinedLabel.
void confine(TaskInfo& task);
void confine(ExecutorInfo& executor);

// Reads a ContainerInfo in JSON. Errors name the field.
[[nodiscard]] Result<Container> parse_container(std::string_view json);

// Reads a CapabilityInfo in JSON, as for Container::capabilities.
[[nodiscard]] Result<std::uint64_t> parse_capabilities(std::string_view json);

// The container of the task. For a task that describes a process of an executor, the container of
// the executor. `defaults` if none is described.
[[nodiscard]] Container container_of(const TaskInfo& task, const Container& defaults = {});

}  // namespace meseta::api
