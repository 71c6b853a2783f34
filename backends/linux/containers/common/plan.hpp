// ContainerPlan says how a container is made: its init follows it before the task's program runs.
//
// Each isolator adds its part, and the agent writes the plan as text into the task's folder, where
// the init reads it. Nothing is made before the plan is there, and it stays until all of that is
// removed: so after a crash, the plan says what may be left.
// The text has a line for each step, such as `set memory.limit_in_bytes 33554432`.
//
// Part of meseta-init: standard library only.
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
      Host,      // `source`, a path on the host that the task's user can reach.
      Sandbox,   // `source` in the sandbox. Made with the owner and mode of `target` if missing.
      Proc,      // /proc, of the container's processes.
      Sys,       // /sys with the container's cgroups, always read-only.
      Devices,   // /dev, with a few harmless devices.
      Memory,    // An empty tmpfs for all users, of `size` bytes; 0: half of the memory.
      Parent,    // `source` in the folder `parent`. Made for all tasks of the group if missing.
      Agent,     // `source`, a file that the task's user need not reach. An image gets a copy.
      Provided,  // `source`, a file or a folder that the agent has made ready for the container.
    };
    Kind kind = Kind::Host;
    bool read_only = false;
    std::string source;
    std::string target;  // In the container, or, if not absolute, in the sandbox. No `.`, no `..`.
    std::uint64_t size = 0;
    bool follows = false;  // It gets the mounts that the host makes below `source` later.
    friend bool operator==(const Mount&, const Mount&) = default;
  };

  struct Cgroup {
    std::string folder;
    // Names of files in it, and what is written there at first, in this order.
    std::vector<std::pair<std::string, std::string>> settings;
    // A BPF program that says which devices can be used, for version 2; empty: all.
    std::string device_filter;
    friend bool operator==(const Cgroup&, const Cgroup&) = default;
  };

  struct Limit {
    int resource = 0;  // RLIMIT_*.
    std::uint64_t soft = 0;
    std::uint64_t hard = 0;
    friend bool operator==(const Limit&, const Limit&) = default;
  };

  // Layers of the container's root, the topmost first; empty: the host's root. What the task writes
  // there goes to the folder `scratch`, and is removed with it.
  std::vector<std::string> layers;
  std::string scratch;
  // What an image says about its program. What the task says itself counts before it.
  struct Image {
    std::string owner;  // OWNER of init_protocol.hpp, for tasks of root; empty: no user.
    std::vector<std::string> entrypoint;
    std::vector<std::string> command;
    std::vector<std::string> variables;    // `NAME=value`.
    std::string folder;                    // Working folder; empty: as without an image.
    std::string stop_signal;               // A name or a number; empty: SIGTERM.
    std::vector<std::string> volumes;      // Folders that its program expects.
    std::vector<std::string> health = {};  // Its HEALTHCHECK. See health_words.hpp.
    friend bool operator==(const Image&, const Image&) = default;
  };
  Image image;
  // Command that pulls the container's image, and prints `layers` and `image` as a plan; empty:
  // there is nothing to pull. It runs as root, with these variables only.
  std::vector<std::string> pull;
  std::vector<std::string> pull_variables;  // `fetch` gets some: see helper_variables.hpp.
  std::string image_use;  // File that keeps the pulled layers. Removed with the container.
  bool by_image = false;  // The task names no program: its arguments are for that of the image.
  // Command that fetches the task's files, run in the sandbox on the host; empty: no files.
  std::vector<std::string> fetch;
  std::string program;  // The file to run; empty: that which the first argument names.
  std::string secrets;  // The folder of its SecretFiles; empty: it has none.

  std::uint64_t namespaces = 0;  // CLONE_NEW*.
  std::vector<Cgroup> cgroups;   // One per hierarchy.
  std::vector<Mount> mounts;     // In this order.
  std::string parent;            // The executor's sandbox, on the host; empty: nothing is shared.
  std::string hostname;          // Empty: the host's.
  std::string terminal;          // Its first size, `ROWS,COLUMNS`; empty: the task has none.
  std::string folder;  // Working folder of the task, in the container; empty: the sandbox.
  std::vector<Limit> limits;
  std::vector<std::pair<std::string, std::string>> sysctls;  // Names with dots, and their values.
  // Capabilities of the task, a bit each, and those that it could ever get. Nullopt: as its user.
  std::optional<std::uint64_t> capabilities;
  std::optional<std::uint64_t> bounding;
  bool no_new_privileges = false;
  std::string seccomp;  // A BPF program, as the kernel takes it; empty: none.

  std::string devices;                       // The text of a DevicePlan; empty: none.
  std::vector<std::uint32_t> device_groups;  // In addition to the groups of the task's user.

  // Sources of mounts: see init/named_volumes.hpp.
  std::vector<std::string> local_volumes;
  std::vector<std::string> given_volumes;  // Their top folders go to the program's user.

  struct Network {
    std::string folder;         // See NetworkFolder. Empty: the container has the host's network.
    bool port_mapping = false;  // That isolator connects it.
    // The container's resources. They follow its updates.
    std::string ports;  // Such as `[31000-31009]` or `[]`. Empty: no isolator needs the resources.
    std::uint64_t cpus_milli = 0;
    std::string member;           // The container's id, if it shares the network with its group.
    std::string private_address;  // Empty: it is not in the private network.
    // Lines for /etc/hosts and /etc/resolv.conf of an image, in any network. See
    // resolver_lines.hpp.
    std::vector<std::string> extra_hosts;
    std::vector<std::string> resolver;
    friend bool operator==(const Network&, const Network&) = default;
  };
  Network network;

  // The networks of `network/cni`, with all that is needed to leave them.
  struct Cni {
    struct Joined {
      std::string config;  // A list of plugins, as JSON.
      std::string info;    // The task's NetworkInfo, as JSON.
      friend bool operator==(const Joined&, const Joined&) = default;
    };
    std::vector<Joined> networks;
    std::string plugins;  // Their folders, separated by colons.
    std::uint64_t timeout_ms = 0;
    friend bool operator==(const Cni&, const Cni&) = default;
  };
  Cni cni;

  // A container that the Docker engine runs; no socket: another one.
  struct Docker {
    std::string socket;  // Path of the engine's socket.
    std::string name;    // Of the container.
    std::string image;
    std::string request;  // The body of POST /containers/create.
    std::string config;   // Docker's configuration with logins: JSON, or the path of a file.
    std::string record;   // Path of the file `docker` (init_protocol.hpp).
    bool force_pull = false;
    friend bool operator==(const Docker&, const Docker&) = default;
  };
  Docker docker;

  std::vector<PlannedVolume> volumes;  // The persistent ones.

  // What the agent checks while the task runs.
  std::uint64_t inspection_ms = 0;  // Interval between two checks; 0: no checks.
  std::string disk_folder;          // The sandbox, on the host; empty: no limit.
  std::uint64_t disk_max = 0;       // Bytes.

  std::vector<std::string> modules;    // The modules that have prepared the container.
  std::string module_sandbox;          // The sandbox, as these modules know it.
  std::vector<std::string> variables;  // The modules add these `NAME=value`. Not stored.

  std::string shared_sandbox;     // As in ContainerConfig.
  bool restarts = false;          // The same.
  bool replaces_command = false;  // With `by_image`: no word of the image's command stays.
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
// None: the text is not complete, or not a plan.
[[nodiscard]] std::optional<ContainerPlan> parse_container_plan(std::string_view text);

}  // namespace meseta
