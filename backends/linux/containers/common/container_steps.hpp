// ContainerSteps are the steps in the life of a container, with their times and failures.
//
//     prepare    makes the sandbox, and plans the container with the isolators
//     mount      lets a plugin mount a volume; `unmount` follows after `wait`
//     fields     only as a failure: the container runs without a field that it has
//     launch     writes the plan down, connects the network, and starts the init
//     isolate    makes cgroups and namespaces
//     pull       pulls or unpacks the image; left out if none is needed
//     fetch      brings the task's files
//     execute    mounts file systems, sets limits, and runs the program
//     network    adapts the network after an update or a recovery; only if it has its own
//     ports      only as a failure: it listens on ports of others, and is not killed for that
//     wait       from the start of the program to the end of the container
//     destroy    ends processes that are left
//     cleanup    removes what was made for the container, in reverse order
//     modules    lets modules remove what they have made; only if it has any
//
// Any thread that does a step records it here; the launcher then reports it, on the reactor's
// thread. A step that was under way when the agent's process ended is not reported by the next
// process.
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
  std::string failure;  // Why it failed; empty: it was done.
};

struct ContainerSteps {
  std::string container;  // Its id; empty: there is no sandbox yet.
  std::vector<ContainerStep> list;

  // Does the `work` of a step, which returns a Result.
  template <class Work>
  auto take(const char* name, const Work& work) {
    const auto begin = std::chrono::steady_clock::now();
    auto result = work();
    const std::chrono::nanoseconds took = std::chrono::steady_clock::now() - begin;
    list.push_back({name, {took.count()}, result ? "" : result.error().message});
    return result;
  }
  // Adds the steps of an init's report (see init_protocol.hpp). True: the program runs.
  bool read(std::string_view report);
  void append(ContainerSteps more);
};

struct ContainerEvent {
  TaskId task;
  const std::string& container;
  const ContainerStep& step;
};

using ContainerObserver = std::function<void(const ContainerEvent&)>;

}  // namespace meseta
