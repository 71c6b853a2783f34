// IsolatorModule and ContainerizerModule are the interfaces of modules that shape containers.
//
//     prepare --> the plan is stored --> create --> inspect, inspect, ... --> clean_up
//
// A module says in a ContainerSetup what it wants. The container's init sets that up, and the agent
// removes it. What a setup cannot say, the module makes in create() and removes in clean_up().
//
// A container can outlive the agent's process, so a module keeps nothing about it in memory.
// Several background threads call a module at once, but only one for the same container, except
// that inspect() may still run at its end.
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
  std::string id;       // Unique on this computer, and safe as the name of a file.
  std::string sandbox;  // Its path on the host. The task's user can change what is in it.
};

struct ContainerMount {
  std::string source;  // A path on the host that the task's user can reach. Empty: a new tmpfs.
  std::string target;  // An absolute path in the container.
  bool read_only = false;
};

// A container that is about to be made. All but `place` comes from a framework.
struct NewContainer {
  ContainerPlace place;
  std::uint32_t uid = 0;  // Of the task's user.
  std::int64_t cpus_milli = 0;
  std::int64_t mem_bytes = 0;
  std::int64_t disk_bytes = 0;
  NamedValues labels;
  std::string image;                    // Empty: none.
  std::vector<ContainerMount> volumes;  // Those from the host.
  std::vector<std::string> command;     // The program and its arguments.
  bool by_image = false;                // `command` has only arguments, for the image's program.
  NamedValues environment;              // The variables of that command.
};

// Mounts, cgroups and the hostname need an agent that runs as root.
struct ContainerSetup {
  struct Limit {
    int resource = 0;  // RLIMIT_* of setrlimit(2).
    std::uint64_t soft = 0;
    std::uint64_t hard = 0;
  };
  struct CgroupSetting {
    std::string controller;  // Such as `pids`.
    std::string file;        // Such as `pids.max`.
    std::string value;
  };

  NamedValues environment;  // Variables of the task's command take precedence.
  std::vector<Limit> limits;
  std::vector<ContainerMount> mounts;
  std::vector<CgroupSetting> cgroups;
  std::string hostname;  // Empty: unchanged.
  bool no_new_privileges = false;
  Duration inspect_interval;  // Between calls of inspect(): 1 ms to 1 day. 0: it needs none.
};

// What both kinds of modules do for a container that they have prepared.
class ContainerModule {
 public:
  ContainerModule() = default;
  ContainerModule(const ContainerModule&) = delete;
  ContainerModule& operator=(const ContainerModule&) = delete;
  virtual ~ContainerModule() = default;

  // Before the container's first process starts. Refused: the task fails with that message.
  virtual Result<void> create(const ContainerPlace& /*container*/) const { return {}; }
  // Returns why the container must end, if it must.
  virtual Result<std::optional<std::string>> inspect(const ContainerPlace& /*container*/) const {
    return std::nullopt;
  }
  // When no process is left. After a crash the next agent calls it, so it can come without
  // create(), and twice.
  virtual Result<void> clean_up(const ContainerPlace& /*container*/) const { return {}; }
};

// Adds to the containers of the containerizer `mesos`, after the built-in isolators.
class IsolatorModule : public ContainerModule {
 public:
  // Must change nothing. Refused: the task fails with that message.
  [[nodiscard]] virtual Result<ContainerSetup> prepare(const NewContainer& container) const = 0;
};

// Runs tasks by a command of its choice, such as a container runtime. That command runs on the
// host as the task's user, in the sandbox, with the variables of the agent and of the setup. Its
// output, its exit status and the signals that it gets are those of the task.
class ContainerizerModule : public ContainerModule {
 public:
  struct Launch {
    std::vector<std::string> command;  // The absolute path of a program, and its arguments.
    ContainerSetup setup;
  };
  // Must change nothing. It has to provide the container's image, volumes and environment. None:
  // the next containerizer is tried. Refused: the task fails with that message.
  [[nodiscard]] virtual Result<std::optional<Launch>> prepare(
      const NewContainer& container) const = 0;
};

}  // namespace meseta
