// RoleDemand is what a framework wants to launch in one role: shapes of tasks, each with a count.
//
// A role with a demand is offered copies of its shapes instead of whole agents. An offer has copies
// of one shape on one agent, and names the shape.
//
//     count 5  --3 are offered-->  2 are wanted  --1 of the 3 is launched-->  count 4, 4 are wanted
//
// The count is the number of tasks that wait when the framework makes the call. Copies in offers
// that it has not answered by then count towards it, so a new demand never doubles them. Ordinary
// offers do not count.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "engine/base/ref.hpp"
#include "engine/base/text.hpp"
#include "engine/base/visit_since.hpp"
#include "engine/constraints/offer_constraints.hpp"
#include "engine/resources/priority.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

// What one task needs of one agent.
struct DemandShape {
  Text name;  // Unique in its demand.
  // Reserved and revocable resources and disks must be free exactly so. For the others the role's
  // reservations are used first.
  Resources resources;
  std::uint32_t ports = 0;  // So many more ports, with any numbers.
  std::uint32_t cards = 0;  // `gpus` are equal parts of so many cards. 0: whole ones and one part.
  std::vector<ConstraintGroup> constraints;  // One of them must hold. None: any agent.
  std::optional<Priority> priority = {};     // Absent: that of the framework.

  friend bool operator==(const DemandShape&, const DemandShape&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("name", self.name);
    v("resources", self.resources);
    v("ports", self.ports);
    v("cards", self.cards);
    v("constraints", self.constraints);
    visit_since(11, v, "priority", self.priority);
  }
};

struct CountedShape {
  Ref<DemandShape> shape;
  std::uint32_t count = 0;

  friend bool operator==(const CountedShape&, const CountedShape&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("shape", self.shape);
    v("count", self.count);
  }
};

enum class PreferredPlacement : std::uint8_t {
  Pack,    // As many copies as fit on the agent with the least that is free.
  Spread,  // Equal numbers of copies on the agents with the most that is free.
};

struct RoleDemand {
  Text role;
  // Served by priority, then in this order. None: the role gets ordinary offers.
  std::vector<CountedShape> shapes;
  PreferredPlacement placement = PreferredPlacement::Pack;
  std::uint32_t offer_copies_max = 1000;  // The most copies in one offer.

  friend bool operator==(const RoleDemand&, const RoleDemand&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("role", self.role);
    v("shapes", self.shapes);
    v("placement", self.placement);
    v("offer_copies_max", self.offer_copies_max);
  }
};

}  // namespace meseta
