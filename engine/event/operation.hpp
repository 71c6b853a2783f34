// Operation is an action on offered resources: a launch, a reservation or a change of volumes.
//
// The operations of a call are applied in order, each to the resources that result from the
// previous operations. The values of OperationState have the same numbers as in the Mesos v1 API.
#pragma once

#include <cstdint>
#include <string_view>
#include <variant>
#include <vector>

#include "engine/event/executor_info.hpp"
#include "engine/event/info.hpp"

namespace meseta {

struct Operation {
  struct Launch {
    std::vector<Ref<TaskInfo>> tasks;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      v("tasks", self.tasks);
    }
  };
  // Launches a task group: either all of the tasks or none.
  struct LaunchGroup {
    Ref<ExecutorInfo> executor;
    std::vector<Ref<TaskInfo>> tasks;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      v("executor", self.executor);
      v("tasks", self.tasks);
    }
  };
  struct Reserve {
    // The resources before the operation. If empty, they are `resources` with the last reservation
    // of each entry removed.
    Resources source;
    Resources resources;  // The resources after the operation, with their new reservations.
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      v("source", self.source);
      v("resources", self.resources);
    }
  };
  struct Unreserve {
    // The resources before the operation. The operation removes the last reservation of each entry.
    Resources resources;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      v("resources", self.resources);
    }
  };
  struct Create {
    Resources volumes;  // The new volumes.
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      v("volumes", self.volumes);
    }
  };
  struct Destroy {
    Resources volumes;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      v("volumes", self.volumes);
    }
  };
  struct GrowVolume {
    Resources volume;  // The volume to grow. This must be exactly one volume.
    // The disk space to add. It must have the same source and reservations as the volume.
    Resources addition;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      v("volume", self.volume);
      v("addition", self.addition);
    }
  };
  struct ShrinkVolume {
    Resources volume;  // The volume to shrink. This must be exactly one volume.
    Quantity subtract;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      v("volume", self.volume);
      v("subtract", self.subtract);
    }
  };

  using Content = std::variant<Launch, LaunchGroup, Reserve, Unreserve, Create, Destroy, GrowVolume,
                               ShrinkVolume>;

  // The id that the framework chose for the operation. If it is empty, the framework gets no status
  // updates for the operation.
  Text id;
  Content content;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("id", self.id);
    v("content", self.content);
  }
};

// Calls `visit(const Ref<TaskInfo>&)` for each task that the operations launch, in order.
template <class Visit>
void for_each_task(const std::vector<Operation>& operations, Visit&& visit) {
  for (const Operation& operation : operations) {
    if (const auto* launch = std::get_if<Operation::Launch>(&operation.content)) {
      for (const Ref<TaskInfo>& task : launch->tasks) visit(task);
    } else if (const auto* group = std::get_if<Operation::LaunchGroup>(&operation.content)) {
      for (const Ref<TaskInfo>& task : group->tasks) visit(task);
    }
  }
}

enum class OperationState : std::uint8_t {
  Unsupported = 0,
  Pending = 1,
  Finished = 2,
  Failed = 3,
  Error = 4,
  Dropped = 5,
  Unreachable = 6,
  GoneByOperator = 7,
  Recovering = 8,
  Unknown = 9,
};

// Returns the state's name in the v1 API, such as `OPERATION_FINISHED`, or "?" for an unknown
// number.
std::string_view to_string(OperationState state);

struct OperationStatus {
  FrameworkId framework;
  AgentId agent;   // The operation's agent, or an invalid id if the agent is unknown.
  Text operation;  // The id that the framework chose for the operation.
  // Identifies the update in its acknowledgement. If the uuid is invalid, the update needs no
  // acknowledgement.
  Uuid uuid;
  OperationState state = OperationState::Pending;
  Resources converted;  // The resulting resources, if the state is Finished.
  Text message;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
    v("agent", self.agent);
    v("operation", self.operation);
    v("uuid", self.uuid);
    v("state", self.state);
    v("converted", self.converted);
    v("message", self.message);
  }
};

}  // namespace meseta
