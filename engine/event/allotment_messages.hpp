// Allot is a call that takes room on many agents, for tasks that no agent hears of.
//
//     framework --allot--> master --allotted--> framework  ...  --end_allotment--> master
//                          master --allotment_preempted--> framework --end_allotment--> master
//
// So a simulated job needs a few messages, however wide it is. No protocol has them, and only a
// master with MasterOptions::allotments grants any room.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "engine/event/info.hpp"
#include "engine/event/preemption.hpp"
#include "engine/event/task_info.hpp"
#include "engine/event/task_state.hpp"

namespace meseta {

// So many `tasks` of a job on each of these agents. They have the indices from `first` on.
struct AllotmentPart {
  std::vector<AgentId> agents;
  std::uint32_t tasks = 1;
  std::uint32_t job = 0;
  std::uint32_t first = 0;
  // These two are only for Allot.
  Ref<TaskInfo> task = {};        // What each task is like.
  Ref<Resources> resources = {};  // Of the tasks on one agent.
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("agents", self.agents);
    v("tasks", self.tasks);
    v("job", self.job);
    v("first", self.first);
    v("task", self.task);
    v("resources", self.resources);
  }
};

// Takes the parts from the offers, in their order. The rest is declined with `refuse`.
struct Allot {
  static constexpr const char* kName = "allot";
  std::vector<OfferId> offers;  // For one role.
  std::vector<AllotmentPart> parts;
  std::optional<Duration> refuse;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("offers", self.offers);
    v("parts", self.parts);
    v("refuse", self.refuse);
  }
};

// The answer to each Allot, in their order. If the master later takes the room on an agent back,
// because that is lost or has registered again, it sends an AgentFailure.
struct Allotted {
  static constexpr const char* kName = "allotted";
  struct Refusal {
    std::uint32_t part = 0;              // Index in Allot::parts.
    std::uint32_t agent = 0;             // Index in the part.
    TaskState state = TaskState::Error;  // Dropped if an offer was no longer valid.
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      v("part", self.part);
      v("agent", self.agent);
      v("state", self.state);
    }
  };
  std::vector<Refusal> refusals;  // In the order of the call.
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("refusals", self.refusals);
  }
};

// Releases the room of allotted tasks, which have ended in `state`.
struct EndAllotment {
  static constexpr const char* kName = "end_allotment";
  std::vector<AllotmentPart> parts;
  TaskState state = TaskState::Finished;
  bool later = false;  // Only another call releases it, but preemption counts on it from now on.
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("parts", self.parts);
    v("state", self.state);
    v("later", self.later);
  }
};

// The framework must end these tasks after the grace period of their cause.
struct AllotmentPreempted {
  static constexpr const char* kName = "allotment_preempted";
  struct Victim {
    std::uint32_t job = 0;
    std::uint32_t task = 0;  // Index in the job.
    Ref<PreemptionCause> cause;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      v("job", self.job);
      v("task", self.task);
      v("cause", self.cause);
    }
  };
  std::vector<Victim> victims;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("victims", self.victims);
  }
};

}  // namespace meseta
