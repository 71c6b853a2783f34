// Bundle is the resources of one ACCEPT call: all of them, and what is left for its next task.
//
// The allocator counts all of them as offered until the call is completed.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "engine/allocator/answers.hpp"
#include "engine/base/ref.hpp"
#include "engine/base/slots.hpp"
#include "engine/resources/resources.hpp"

namespace meseta::master {

// The copies of one shape in the offers of a call.
struct BundledCopies {
  SettledCopies copies;
  std::array<Quantity, 4> each;     // The cpus, mem, disk and gpus of one.
  Priority priority = kNoPriority;  // For these see OfferRecord.
  bool held = false;
};

struct Bundle {
  Slot framework;
  Slot agent;
  std::uint16_t role;
  Resources total;      // The resources of the offers, after the operations so far.
  Resources remainder;  // The part that no task uses.
  Resources converted;  // The part that operations have changed. It is given back without filter.
  Resources volumes;    // Shared volumes in use by tasks. They stay in the remainder, too.
  Ref<Resources> checked;             // The resources of the last valid task.
  std::vector<BundledCopies> shapes;  // Empty unless offers were made on demand.
};

}  // namespace meseta::master
