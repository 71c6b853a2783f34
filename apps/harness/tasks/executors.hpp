// Executors are the components that act for custom executors in a simulated cluster. They either
// play an executor (played_executor.hpp), or relay for its real program.
//
// The launcher posts SessionOpened to a component whenever an agent is ready for it, and TaskEnded
// with the name of its process when that has ended. The component launches each task that it gets.
#pragma once

#include <cstdint>

#include "engine/event/messages.hpp"

namespace meseta {
struct ContainerEnd;
}

namespace meseta::harness {

class Executors {
 public:
  // For what real programs do by themselves. Both are called between two events.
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

  // `run`: its process. `agent`: the index in the scenario.
  [[nodiscard]] virtual NodeId begin(const RunTask& run, std::uint32_t agent, Machines& host) = 0;
  // Also true after its end.
  [[nodiscard]] virtual bool has(NodeId node) const = 0;
  // The process of its agent has ended.
  virtual void lose_agent(NodeId /*node*/) {}
};

}  // namespace meseta::harness
