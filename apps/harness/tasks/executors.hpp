// Executors is the interface to the components that represent custom executors in a simulated
// cluster. Each component either simulates an executor (simulated_executor.hpp), or relays messages
// to and from the executor's real process.
//
// The launcher posts SessionOpened to a component whenever an agent is ready for the executor to
// subscribe. It posts TaskEnded, with the name of the executor's process, when that process has
// ended. The component must launch each task that it receives.
#pragma once

#include <cstdint>

#include "engine/event/messages.hpp"

namespace meseta {
struct ContainerEnd;
}

namespace meseta::harness {

class Executors {
 public:
  // Receives the changes that real executor processes cause by themselves. Both functions are
  // called between two events.
  class Machines {
   public:
    virtual void executor_has_ended(NodeId executor, const TaskId& process,
                                    const ContainerEnd& end) = 0;
    virtual void task_has_reached(NodeId executor, const TaskId& task, TaskState state) = 0;

   protected:
    ~Machines() = default;
  };

  Executors() = default;
  Executors(const Executors&) = delete;
  Executors& operator=(const Executors&) = delete;
  virtual ~Executors() = default;

  // Starts the component for an executor and returns its node. `run` describes the executor's
  // process, and `agent` is the agent's index in the scenario.
  [[nodiscard]] virtual NodeId begin(const RunTask& run, std::uint32_t agent, Machines& host) = 0;
  // Returns true if the node is an executor's component, even if that executor has ended.
  [[nodiscard]] virtual bool has(NodeId node) const = 0;
  // Called when the process of the executor's agent has ended.
  virtual void lose_agent(NodeId /*node*/) {}
};

}  // namespace meseta::harness
