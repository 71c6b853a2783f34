// ContainerSteps are the steps in the life of a container, with their times and failures.
//
//     prepare    creates the sandbox, and lets the isolators plan the container
//     mount      lets a plugin mount a volume; the step `unmount` follows after `wait`
//     fields     only recorded as a failure: the container runs, but one of its fields is ignored
//     launch     stores the plan, connects the network, and starts meseta-init
//     isolate    creates cgroups and namespaces
//     pull       pulls or unpacks the image; left out if that is not needed
//     fetch      fetches the task's files into the sandbox
//     execute    mounts file systems, sets limits, and runs the program
//     network    adapts the container's own network, if any, after an update or a recovery
//     ports      only recorded as a failure: the container listens on ports that are not its own,
//                and is not killed for that
//     wait       lasts from the start of the program to the end of the container
//     destroy    kills the remaining processes
//     cleanup    removes what was created for the container, in reverse order
//     modules    lets the container's modules, if any, remove what they have created
//
// The thread that performs a step records it here. The launcher then reports the step on the
// reactor's thread. If the agent's process ends during a step, the next agent process does not
// report that step.
#pragma once

#include <chrono>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/base/id.hpp"
#include "engine/base/time.hpp"

namespace meseta {

struct ContainerStep {
  std::string name;
  Duration took;
  std::string failure;  // The reason why the step failed, or empty if the step succeeded.
};

struct ContainerSteps {
  std::string container;  // The id of the container, or empty if its sandbox does not exist yet.
  std::vector<ContainerStep> list;

  // Runs `work`, which returns a Result, and records its duration and error as the step `name`.
  // Returns the result of `work`.
  template <class Work>
  auto run_step(const char* name, const Work& work) {
    const auto begin = std::chrono::steady_clock::now();
    auto result = work();
    const std::chrono::nanoseconds took = std::chrono::steady_clock::now() - begin;
    list.push_back({name, {took.count()}, result ? "" : result.error().message});
    return result;
  }
  // Adds the steps that meseta-init lists in `report` (see init_protocol.hpp). Returns true if the
  // report says that the task's program has started.
  bool parse_report(std::string_view report);
  void append(ContainerSteps more);
};

struct ContainerEvent {
  TaskId task;
  const std::string& container;
  const ContainerStep& step;
};

using ContainerObserver = std::function<void(const ContainerEvent&)>;

}  // namespace meseta
