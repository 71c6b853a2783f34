// FaultGroup is the interface of the classes that apply the effects of a group of fault kinds.
// FaultPlan decides when each fault begins and which processes it affects.
#pragma once

#include <cstdint>
#include <vector>

#include "backends/sim/faults/troubles.hpp"
#include "engine/event/reports.hpp"

namespace meseta {

// A fault that has begun.
struct Fault {
  Trouble kind;
  std::uint32_t number = 0;  // The index of the fault in the scenario's list.
  std::int64_t size = 0;
  Boot::Role role = Boot::Role::Agent;
  std::vector<std::uint32_t> victims;  // The indices of the affected processes within `role`.
};

class FaultGroup {
 public:
  FaultGroup() = default;
  FaultGroup(const FaultGroup&) = delete;
  FaultGroup& operator=(const FaultGroup&) = delete;

  virtual void begin(const Fault& fault, Time now) = 0;
  // Undoes the effect of the fault. This is called only for faults that last for some time.
  virtual void heal(const Fault& fault, Time now) = 0;

 protected:
  ~FaultGroup() = default;
};

}  // namespace meseta
