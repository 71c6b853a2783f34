// Bundle holds the combined resources of the offers in one ACCEPT call, and tracks what is left for
// the call's next task.
//
// The allocator counts all these resources as offered until the call has been processed.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "engine/allocator/answers.hpp"
#include "engine/base/ref.hpp"
#include "engine/base/slots.hpp"
#include "engine/resources/resources.hpp"

namespace meseta::master {

// The copies of one demand shape that the offers of a call contain.
struct BundledCopies {
  SettledCopies copies;
  std::array<Quantity, 4> each;     // The cpus, mem, disk and gpus of one copy.
  Priority priority = kNoPriority;  // The highest priority among the offers of this shape.
  // True if preemption has freed the resources of one of these offers.
  bool held = false;
};

struct Bundle {
  Slot framework;
  Slot agent;
  std::uint16_t role;
  Resources total;      // The resources of all offers, as changed by the operations so far.
  Resources remainder;  // The part of `total` that no task uses yet.
  // The resources that operations have changed. If they stay unused, they are returned to the
  // allocator without a filter.
  Resources converted;
  // The shared volumes that the call's tasks use. They also stay in `remainder`.
  Resources volumes;
  Ref<Resources> checked;  // The resources of the last task that passed validation.
  // The offered copies per demand shape. It is empty unless the offers were made for a demand.
  std::vector<BundledCopies> shapes;
};

}  // namespace meseta::master
