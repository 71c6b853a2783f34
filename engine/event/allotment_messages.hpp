// Allot is a call that takes room on many agents, for tasks that no agent hears of.
//
//     framework --allot--> master --allotted--> framework  ...  --end_allotment--> master
//
// So a simulated job needs three messages, however wide it is. No protocol has them, and only a
// master with MasterOptions::allotments grants any room.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "engine/event/info.hpp"
#include "engine/event/task_state.hpp"

namespace meseta {

// The same room on each of these agents.
struct AllotmentPart {
  std::vector<AgentId> agents;
  Ref<Resources> resources;
  std::uint32_t tasks = 1;  // That use it on one agent.
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("agents", self.agents);
    v("resources", self.resources);
    v("tasks", self.tasks);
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

// Releases room that was allotted to the framework, as if its tasks had ended.
struct EndAllotment {
  static constexpr const char* kName = "end_allotment";
  std::vector<AllotmentPart> parts;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("parts", self.parts);
  }
};

}  // namespace meseta
