// RoleDemand is what a framework wants to launch in one role: shapes of tasks, each with a count.
//
// In a role with a demand, the framework is offered copies of its shapes instead of whole agents.
// Each offer has copies of one shape on one agent, and names that shape.
//
//     count 5  --3 are offered-->  2 are wanted  --1 of the 3 is launched-->  count 4, 4 are wanted
//
// The count is the number of tasks that are waiting when the framework sends the demand. Copies in
// offers that the framework has not answered yet are included in the count, so sending the demand
// again does not make them be offered twice. Ordinary offers are not included.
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

// The resources and constraints that one task needs on one agent.
struct DemandShape {
  Text name;  // The name of the shape, which must be unique within the demand.
  // The resources of one task. Reserved resources, revocable resources and special disks must be
  // free in exactly this form. All other resources are taken from the role's reservations first,
  // and then from unreserved resources.
  Resources resources;
  // The number of additional ports that the task needs. The allocator chooses their numbers.
  std::uint32_t ports = 0;
  // The number of GPU cards over which the shape's `gpus` are divided equally. If 0, the task gets
  // whole cards, and any remaining fraction on one more card.
  std::uint32_t cards = 0;
  // An agent is suitable if it meets at least one of these groups. If the list is empty, any agent
  // is suitable.
  std::vector<ConstraintGroup> constraints;
  // The priority of the shape's tasks. If absent, the framework's priority applies.
  std::optional<Priority> priority = {};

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
  Pack,    // Offers as many copies as fit on the suitable agent with the least free resources.
  Spread,  // Offers equal numbers of copies on the agents with the most free resources.
};

struct RoleDemand {
  Text role;
  // The shapes and their counts. Shapes are served by priority, and then in this order. If the list
  // is empty, the framework gets ordinary offers in the role.
  std::vector<CountedShape> shapes;
  PreferredPlacement placement = PreferredPlacement::Pack;
  std::uint32_t offer_copies_max = 1000;  // The maximum number of copies in one offer.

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
