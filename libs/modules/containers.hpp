// IsolatorModule and ContainerizerModule are the interfaces of modules that set up the containers
// of tasks.
//
//     prepare --> the plan is stored --> create --> inspect, inspect, ... --> clean_up
//
// A module describes what it wants in a ContainerSetup. The container's init process applies that
// setup, and the agent undoes it afterwards. Anything that a ContainerSetup cannot describe, the
// module itself creates in create() and removes in clean_up().
//
// A container can outlive the agent's process, so a module must not keep information about a
// container in memory. Several background threads call a module concurrently, but only one at a
// time for the same container. The exception is inspect(), which may still be running when the
// container ends.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "engine/base/time.hpp"
#include "modules/named_values.hpp"

namespace meseta {

struct ContainerPlace {
  // The id of the container. It is unique on this computer, and safe to use as a file name.
  std::string id;
  // The path of the sandbox on the host. The task's user can change the sandbox's contents.
  std::string sandbox;
};

struct ContainerMount {
  // A path on the host that the task's user can access. If it is empty, a new tmpfs is mounted.
  std::string source;
  std::string target;  // An absolute path in the container.
  bool read_only = false;
};

// Describes a container that is about to be created. All fields except `place` come from a
// framework.
struct NewContainer {
  ContainerPlace place;
  std::uint32_t uid = 0;  // The user id that the task runs as.
  std::int64_t cpus_milli = 0;
  std::int64_t mem_bytes = 0;
  std::int64_t disk_bytes = 0;
  NamedValues labels;
  std::string image;                    // Empty if the container has no image.
  std::vector<ContainerMount> volumes;  // The volumes that are mounted from the host.
  std::vector<std::string> command;     // The program and its arguments.
  // If true, `command` contains only arguments, and the image supplies the program.
  bool by_image = false;
  NamedValues environment;  // The environment variables of the command.
};

// The settings that a module wants for a container. `mounts`, `cgroups` and `hostname` need an
// agent that runs as root.
struct ContainerSetup {
  struct Limit {
    int resource = 0;  // One of the RLIMIT_* constants of setrlimit(2).
    std::uint64_t soft = 0;
    std::uint64_t hard = 0;
  };
  struct CgroupSetting {
    std::string controller;  // The cgroup controller, such as `pids`.
    std::string file;        // The file to write, such as `pids.max`.
    std::string value;
  };

  // Additional environment variables. The variables of the task's command take precedence over
  // them.
  NamedValues environment;
  std::vector<Limit> limits;
  std::vector<ContainerMount> mounts;
  std::vector<CgroupSetting> cgroups;
  std::string hostname;  // If empty, the hostname is not changed.
  bool no_new_privileges = false;
  // The time between calls of inspect(), from 1 ms to 1 day. If it is 0, inspect() is not called.
  Duration inspect_interval;
};

// The functions that both isolators and containerizers implement for a container that they have
// prepared.
class ContainerModule {
 public:
  ContainerModule() = default;
  ContainerModule(const ContainerModule&) = delete;
  ContainerModule& operator=(const ContainerModule&) = delete;
  virtual ~ContainerModule() = default;

  // Called before the container's first process starts. If it returns an error, the task fails with
  // that message.
  virtual Result<void> create(const ContainerPlace& /*container*/) const { return {}; }
  // Called periodically while the container runs. Returns the reason why the container must be
  // ended, or nothing if it may keep running.
  virtual Result<std::optional<std::string>> inspect(const ContainerPlace& /*container*/) const {
    return std::nullopt;
  }
  // Called when the container has no process left. After a crash, the next agent process calls it,
  // so it can be called without an earlier create(), and can be called twice.
  virtual Result<void> clean_up(const ContainerPlace& /*container*/) const { return {}; }
};

// A module that adds settings to the containers of the containerizer `mesos`. It is applied after
// the built-in isolators.
class IsolatorModule : public ContainerModule {
 public:
  // Returns the setup that the module wants for the container. Must have no side effects. If it
  // returns an error, the task fails with that message.
  [[nodiscard]] virtual Result<ContainerSetup> prepare(const NewContainer& container) const = 0;
};

// A module that runs tasks through a command of its choice, such as a container runtime. That
// command runs on the host, in the sandbox, as the task's user, with the environment variables of
// the agent and of the setup. The command's output and exit status count as the task's, and it
// receives the signals for the task.
class ContainerizerModule : public ContainerModule {
 public:
  struct Launch {
    std::vector<std::string> command;  // The absolute path of a program, and its arguments.
    ContainerSetup setup;
  };
  // Returns the command that runs the container. That command must provide the container's image,
  // volumes and environment. Must have no side effects. If the result is empty, the agent tries the
  // next containerizer. If the result is an error, the task fails with that message.
  [[nodiscard]] virtual Result<std::optional<Launch>> prepare(
      const NewContainer& container) const = 0;
};

}  // namespace meseta
