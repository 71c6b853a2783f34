// Allot is a call by which a simulated framework takes resources on many agents at once. The master
// accounts for the tasks, but never sends them to the agents.
//
//     framework --allot--> master --allotted--> framework  ...  --end_allotment--> master
//                          master --allotment_preempted--> framework --end_allotment--> master
//
// In this way a simulated job needs only a few messages, however many agents it uses. No network
// protocol has these messages, and a master grants such resources only if MasterOptions::allotments
// is set.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "engine/event/info.hpp"
#include "engine/event/preemption.hpp"
#include "engine/event/task_info.hpp"
#include "engine/event/task_state.hpp"

namespace meseta {

// A part of a job that has `tasks` tasks on each of the listed agents. The tasks have consecutive
// indexes in the job, starting at `first`.
struct AllotmentPart {
  std::vector<AgentId> agents;
  std::uint32_t tasks = 1;
  std::uint32_t job = 0;
  std::uint32_t first = 0;
  // The next two fields are set only in an Allot call.
  Ref<TaskInfo> task = {};        // The description that all the tasks share.
  Ref<Resources> resources = {};  // The resources of all the part's tasks on one agent.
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

// Framework to master: takes the resources for `parts` from the offers, part by part. The remaining
// resources are declined with the filter duration `refuse`.
struct Allot {
  static constexpr const char* kName = "allot";
  std::vector<OfferId> offers;  // The offers to use, which must all be for the same role.
  std::vector<AllotmentPart> parts;
  std::optional<Duration> refuse;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("offers", self.offers);
    v("parts", self.parts);
    v("refuse", self.refuse);
  }
};

// Master to framework: the answer to an Allot call. Answers arrive in the order of the calls. If
// the master later takes the resources on an agent back, because the agent is lost or has
// reregistered, it sends an AgentFailure.
struct Allotted {
  static constexpr const char* kName = "allotted";
  struct Refusal {
    std::uint32_t part = 0;   // The index of the refused part in Allot::parts.
    std::uint32_t agent = 0;  // The index of the refused agent in AllotmentPart::agents.
    // Dropped if one of the call's offers had become invalid, and otherwise Error.
    TaskState state = TaskState::Error;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      v("part", self.part);
      v("agent", self.agent);
      v("state", self.state);
    }
  };
  // The agents on which a part was not granted, in the order of the call.
  std::vector<Refusal> refusals;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("refusals", self.refusals);
  }
};

// Framework to master: releases the resources of tasks that were started with Allot and have ended
// in `state`.
struct EndAllotment {
  static constexpr const char* kName = "end_allotment";
  std::vector<AllotmentPart> parts;
  TaskState state = TaskState::Finished;
  // If true, the call only announces the release, and a later call performs it. Preemption already
  // counts on the resources becoming free.
  bool later = false;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("parts", self.parts);
    v("state", self.state);
    v("later", self.later);
  }
};

// Master to framework: these tasks are preempted. The framework must end each task after the grace
// period in its `cause`.
struct AllotmentPreempted {
  static constexpr const char* kName = "allotment_preempted";
  struct Victim {
    std::uint32_t job = 0;
    std::uint32_t task = 0;  // The task's index in its job.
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
