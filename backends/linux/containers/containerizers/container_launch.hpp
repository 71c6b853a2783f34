// This file defines the data that a Containerizer receives to launch a container, and the data that
// it reports about the container.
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

// Preparation is a containerizer's decision on whether it will run a container.
struct Preparation {
  enum class Answer : std::uint8_t {
    Accepted,
    // This containerizer lacks a feature that the task asks for. Another containerizer may have it.
    Unsupported,
    // The task is not allowed to have what it asks for, so no other containerizer is tried.
    Refused,
  };
  Answer answer = Answer::Accepted;
  std::string reason;  // The reason why the container was not accepted.
  std::any plan;       // The containerizer's plan for the container, which is passed to launch().
};

struct ContainerLaunch {
  ContainerConfig container;
  TaskFolder folder;
  api::Command command;
  // The environment variables of the task, which the command's own variables override. The
  // containerizer adds MESOS_SANDBOX and MESOS_DIRECTORY, which both hold the path of the sandbox
  // as the task sees it.
  std::vector<std::string> variables;
  SandboxOptions sandboxes;
  // Survival says how long a container keeps running without an agent. If `survival` is nullopt,
  // the container ends with the agent's process.
  struct Survival {
    std::string agent_lock;  // The path of a file that is locked as long as an agent is running.
    Duration timeout;  // The container is stopped when no agent has been running for this long.
  };
  std::optional<Survival> survival;
  SecretFiles secrets;
};

struct ContainerStatus {
  std::optional<int> pid;  // The host pid of a process that lives as long as the container.
  std::string ip;          // The container's IP address, or empty if it uses the agent's address.
  // The path of the container's network namespace, or empty if it has no network of its own.
  std::string network;
  std::vector<api::NetworkStatus> cni;
};

struct ContainerEnd {
  enum class How : std::uint8_t {
    Exited,
    Signaled,
    Unlaunchable,  // The program never ran.
    Unknown,       // The container ended and left no status.
    NotFound,      // A container should have been recovered, but nothing is known about it.
  };
  How how = How::Unknown;
  int code = 0;         // The exit code, or the number of the signal that ended the program.
  bool killed = false;  // True if the container was asked to stop.
  std::string message;  // The reason why the container could not be launched or was killed.
  // The exceeded limit for which the container was stopped, if any.
  std::optional<Limitation> limitation;
  ContainerSteps steps;  // The steps that have already been taken to remove the container.
};

}  // namespace meseta
