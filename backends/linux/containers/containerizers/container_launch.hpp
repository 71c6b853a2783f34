// What a Containerizer gets to launch a container, and what it reports about it.
#pragma once

#include <any>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "api/command.hpp"
#include "api/container_status.hpp"
#include "backends/linux/containers/common/config.hpp"
#include "backends/linux/containers/common/container_steps.hpp"
#include "backends/linux/containers/common/isolator.hpp"
#include "backends/linux/containers/common/sandbox.hpp"
#include "backends/linux/containers/common/secret_files.hpp"
#include "backends/linux/containers/common/task_folder.hpp"
#include "backends/linux/containers/common/usage.hpp"

namespace meseta {

// Whether a containerizer runs a container.
struct Preparation {
  enum class Answer : std::uint8_t {
    Accepted,
    PassedOn,  // It lacks what the task asks for; another containerizer may have it.
    Refused,   // The task may not have what it asks for, whichever containerizer runs it.
  };
  Answer answer = Answer::Accepted;
  std::string why;  // Unless accepted.
  std::any plan;    // For launch().
};

struct ContainerLaunch {
  ContainerConfig container;
  TaskFolder folder;
  api::Command command;
  // Of the environment, before those that the command sets. The containerizer adds MESOS_SANDBOX
  // and MESOS_DIRECTORY, the path of the sandbox as the task sees it.
  std::vector<std::string> variables;
  SandboxOptions sandboxes;
  // None: the container ends with the agent's process.
  struct Survival {
    std::string agent_lock;  // Path of a file that is locked while there is an agent.
    Duration timeout;        // The container ends when there was no agent for so long.
  };
  std::optional<Survival> survival;
  SecretFiles secrets;
};

struct ContainerStatus {
  std::optional<int> pid;  // Of a process that lives as long as the container, on the host.
  std::string ip;          // Empty: it has the address of the agent.
  std::string network;     // The path of its network namespace; empty: it has none of its own.
  std::vector<api::NetworkStatus> cni;
};

struct ContainerEnd {
  enum class How : std::uint8_t {
    Exited,
    Signaled,
    Unlaunchable,  // The program never ran.
    Unknown,       // The container ended and left no status.
    NotFound,      // Nothing is known of a container that should be recovered.
  };
  How how = How::Unknown;
  int code = 0;                          // The exit code, or the signal.
  bool killed = false;                   // The end was asked for.
  std::string message;                   // Why it could not be launched, or was killed.
  std::optional<Limitation> limitation;  // The limit by which it had to end.
  ContainerSteps steps;                  // Already done to remove it.
};

}  // namespace meseta
