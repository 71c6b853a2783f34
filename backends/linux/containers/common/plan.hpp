// ContainerPlan describes how a container is built. The container's meseta-init carries out the
// plan before it runs the task's program.
//
// Each isolator adds its part to the plan. The agent then writes the plan as text into the task's
// folder, where meseta-init reads it. Nothing is created before the plan is stored, and the plan is
// kept until everything that it describes is removed. So after a crash, the plan lists what may be
// left over. The text has one line for each step, such as `set memory.limit_in_bytes 33554432`.
//
// This file is part of meseta-init, so it uses only the standard library.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "backends/linux/containers/common/planned_volume.hpp"

namespace meseta {

struct ContainerPlan {
  struct Mount {
    enum class Kind : std::uint8_t {
      Host,  // Mounts `source`, a path on the host that the task's user must be able to reach.
      // Mounts `source`, a path in the sandbox. If it is missing, it is created with the owner and
      // mode of `target`.
      Sandbox,
      Proc,     // Mounts a /proc that shows the container's processes.
      Sys,      // Mounts a read-only /sys with the container's cgroups.
      Devices,  // Mounts a /dev that has only a few harmless devices.
      // Mounts an empty tmpfs of `size` bytes that all users can write to. If `size` is 0, the
      // limit is half of the memory.
      Memory,
      // Mounts `source`, a path in the executor's sandbox (`parent`). If it is missing, it is
      // created so that all tasks of the group can use it.
      Parent,
      // Mounts `source`, a file on the host that the task's user need not be able to reach. A
      // container with an image gets a copy of the file.
      Agent,
      Provided,  // Mounts `source`, a file or folder that the agent has prepared for the container.
    };
    Kind kind = Kind::Host;
    bool read_only = false;
    std::string source;
    // The mount point: an absolute path in the container, or a path relative to the sandbox. It
    // contains neither `.` nor `..`.
    std::string target;
    std::uint64_t size = 0;
    // If true, file systems that the host later mounts below `source` also appear in the container.
    bool propagates = false;
    friend bool operator==(const Mount&, const Mount&) = default;
  };

  struct Cgroup {
    std::string folder;
    // The initial settings of the cgroup, as pairs of file name and value. They are written in this
    // order.
    std::vector<std::pair<std::string, std::string>> settings;
    // A BPF program that decides which devices the container may use, for cgroups version 2. If
    // empty, all devices are allowed.
    std::string device_filter;
    friend bool operator==(const Cgroup&, const Cgroup&) = default;
  };

  struct Limit {
    int resource = 0;  // One of the RLIMIT_* constants of setrlimit(2).
    std::uint64_t soft = 0;
    std::uint64_t hard = 0;
    friend bool operator==(const Limit&, const Limit&) = default;
  };

  // The layers of the container's root file system, the topmost layer first. If empty, the
  // container uses the host's root. What the task writes to its root goes to the folder `scratch`,
  // and is removed with that folder.
  std::vector<std::string> layers;
  std::string scratch;
  // Image holds the settings that an image defines for its program. The task's own settings take
  // precedence.
  struct Image {
    // The image's user, in the format of OWNER in init_protocol.hpp. It applies to tasks that would
    // otherwise run as root. Empty if the image names no user.
    std::string owner;
    std::vector<std::string> entrypoint;
    std::vector<std::string> command;
    std::vector<std::string> variables;  // The image's environment variables, each as `NAME=value`.
    // The image's working folder. If empty, the task starts in the same folder as without an image.
    std::string folder;
    // The signal that asks the program to stop, as a name or a number. If empty, SIGTERM is used.
    std::string stop_signal;
    std::vector<std::string> volumes;  // The folders that the image declares as volumes.
    // The image's HEALTHCHECK, encoded as in health_words.hpp.
    std::vector<std::string> health = {};
    friend bool operator==(const Image&, const Image&) = default;
  };
  Image image;
  // The command that pulls the container's image, or empty if there is nothing to pull. The command
  // prints `layers` and `image` in the text format of a plan. It runs as root, and its environment
  // contains only `pull_variables`.
  std::vector<std::string> pull_command;
  // The environment of `pull_command`. The fetch command also gets the variables for proxies
  // and certificates from this list (see helper_variables.hpp).
  std::vector<std::string> pull_variables;
  // The path of the file that marks the pulled layers as in use. The file is removed with the
  // container.
  std::string image_use;
  // True if the task names no program, so that its arguments are passed to the image's program.
  bool uses_image_program = false;
  // The command that fetches the task's files, or empty if there are no files. It runs on the host,
  // in the sandbox.
  std::vector<std::string> fetch_command;
  // The file to execute. If empty, the first argument of the task's command names the file.
  std::string program;
  // The folder of the container's SecretFiles, or empty if it has no secret files.
  std::string secrets;

  std::uint64_t namespaces = 0;  // The namespaces to create, as CLONE_NEW* flags.
  std::vector<Cgroup> cgroups;   // The container's cgroups, one for each hierarchy.
  std::vector<Mount> mounts;     // The container's mounts, in the order in which they are mounted.
  // The path of the executor's sandbox on the host, or empty if the container mounts nothing from
  // it.
  std::string parent;
  std::string hostname;  // The container's host name. If empty, the container has the host's name.
  // The initial size of the task's terminal, as `ROWS,COLUMNS`. Empty if the task has no terminal.
  std::string terminal;
  // The task's working folder, as a path in the container. If empty, it is the sandbox.
  std::string folder;
  std::vector<Limit> limits;
  // The kernel parameters to set, as pairs of a dotted name and a value.
  std::vector<std::pair<std::string, std::string>> sysctls;
  // The task's capabilities, and the bounding set that limits which capabilities it can ever gain.
  // Each has one bit per capability. With nullopt, the task has the default set of its user.
  std::optional<std::uint64_t> capabilities;
  std::optional<std::uint64_t> bounding;
  bool no_new_privileges = false;
  // The seccomp filter, as a BPF program in the kernel's format. Empty if there is no filter.
  std::string seccomp;

  // The container's DevicePlan as text, or empty if the container gets no GPU devices.
  std::string devices;
  // The groups that the task needs for its devices, in addition to the groups of its user.
  std::vector<std::uint32_t> device_groups;

  // The folders of the local named volumes that are sources of `mounts`. See
  // init/named_volumes.hpp.
  std::vector<std::string> local_volumes;
  // The volumes whose top folder gets the user of the task's program as its owner.
  std::vector<std::string> chowned_volumes;

  struct Network {
    // The path of the container's NetworkFolder, or empty if the container uses the host's network.
    std::string folder;
    bool port_mapping = false;  // True if the isolator `network/port_mapping` connects the network.
    // `ports` and `cpus_milli` are the container's resources, and change when these are updated.
    // `ports` has a form such as `[31000-31009]` or `[]`. It is empty if no isolator needs the
    // resources.
    std::string ports;
    std::uint64_t cpus_milli = 0;
    // The container's id if it shares the network with its task group, and empty otherwise.
    std::string member;
    // The container's address in the private network, or empty if it is not in that network.
    std::string private_address;
    // Additional lines for /etc/hosts and /etc/resolv.conf of a container with an image. They apply
    // in every kind of network. See resolver_lines.hpp.
    std::vector<std::string> extra_hosts;
    std::vector<std::string> resolver;
    friend bool operator==(const Network&, const Network&) = default;
  };
  Network network;

  // Cni lists the networks that the container joins through `network/cni`, with everything that is
  // needed to leave them again.
  struct Cni {
    struct Joined {
      std::string config;  // The network's CNI configuration, which is a list of plugins, as JSON.
      std::string info;    // The task's NetworkInfo, as JSON.
      friend bool operator==(const Joined&, const Joined&) = default;
    };
    std::vector<Joined> networks;
    std::string plugins;  // The folders that contain the CNI plugins, separated by colons.
    std::uint64_t timeout_ms = 0;
    friend bool operator==(const Cni&, const Cni&) = default;
  };
  Cni cni;

  // Docker describes a container that the Docker engine runs. For any other container, `socket` is
  // empty.
  struct Docker {
    std::string socket;  // The path of the Docker engine's socket.
    std::string name;    // The name of the container in Docker.
    std::string image;
    std::string request;  // The body of POST /containers/create.
    // The Docker configuration that holds registry logins, as JSON or as the path of a file.
    std::string config;
    // The path of the file in which meseta-docker records the host pid and the IP address of the
    // running container. The file is named `docker`, and init_protocol.hpp gives its format.
    std::string record;
    bool force_pull = false;
    friend bool operator==(const Docker&, const Docker&) = default;
  };
  Docker docker;

  std::vector<PlannedVolume> volumes;  // The container's persistent volumes.

  // The following three fields describe the periodic checks that the agent makes while the task
  // runs.
  std::uint64_t inspection_ms = 0;  // The interval between two checks, or 0 if there are no checks.
  // The host path of the sandbox whose size is limited, or empty if there is no limit.
  std::string disk_folder;
  std::uint64_t disk_max = 0;  // The maximum size of `disk_folder`, in bytes.

  std::vector<std::string> modules;  // The names of the modules that have prepared the container.
  // The path of the sandbox that was passed to the container's modules.
  std::string module_sandbox;
  // The environment variables that modules add, each as `NAME=value`. They are not stored in the
  // plan's text.
  std::vector<std::string> variables;

  // The folder that the task sees as its sandbox if it shares a sandbox with its task group, and
  // empty otherwise.
  std::string shared_sandbox;
  // True if the task's program is started again in its container whenever it fails.
  bool restarts = false;
  // If this field and `uses_image_program` are true, the task's arguments replace the image's whole
  // command, including its first word.
  bool replaces_command = false;
  bool read_only_root = false;
  // The `oom_score_adj` of the task, from 0 to 1000. Without a value the task inherits the agent's
  // score. Only a plan with a cgroup can have one.
  std::optional<std::uint64_t> oom_score;

  // The lock file by which the tasks of an executor find their common PID namespace (see
  // init/shared_pids.hpp). If empty, CLONE_NEWPID gives the container a namespace of its own.
  std::string shared_pids;

  friend bool operator==(const ContainerPlan&, const ContainerPlan&) = default;
};

[[nodiscard]] std::string to_text(const ContainerPlan& plan);
// Parses a plan that to_text() has written. Returns nullopt if the text is incomplete or is not a
// plan.
[[nodiscard]] std::optional<ContainerPlan> parse_container_plan(std::string_view text);

}  // namespace meseta
