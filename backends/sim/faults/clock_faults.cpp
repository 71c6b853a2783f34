#include "backends/sim/faults/clock_faults.hpp"

#include <algorithm>

#include "backends/sim/faults/troubles.hpp"
#include "engine/base/probe.hpp"
#include "engine/loop/loop.hpp"

namespace meseta {

Skew skew_with(const Troubles& troubles, Place place, Skew skew, Time now) {
  const auto size = [&](Trouble kind) { return troubles.size(place, kind); };
  skew.drift_ppb += 1'000 * (size(Trouble::FastClock) - size(Trouble::SlowClock));
  skew.offset = skew.offset + Duration{size(Trouble::ClockAhead) - size(Trouble::ClockBehind)};
  // The local time of a process must never be negative.
  skew.offset = std::max(skew.offset, Time{} - now);
  return skew;
}

void ClockFaults::begin(const Fault& fault, Time) {
  change(fault, fault.kind == Trouble::ClockLeap ? Duration{fault.size} : Duration{});
}

// Updates the clocks of the fault's victims to match the faults that are active now. A process
// reads the wall clock only once, at its start, so a victim is restarted if its clock is set to
// another time.
void ClockFaults::change(const Fault& fault, Duration leap) {
  const bool set = fault.kind == Trouble::ClockAhead || fault.kind == Trouble::ClockBehind;
  for (const std::uint32_t victim : fault.victims) {
    if (set) {
      processes_.restart(fault.role, victim);
      continue;
    }
    const NodeId node = control_.seat(fault.role, victim).node;
    if (!node.valid()) continue;
    const std::int64_t drift = control_.skew(fault.role, victim).drift_ppb;
    if (drift != 0) PROBE("clock: the clock of a process is fast or slow");
    if (leap > Duration{}) PROBE("clock: the clock of a process jumps ahead");
    loop_.change_clock(node, [&] { clock_.change(node, leap, drift); });
  }
}

}  // namespace meseta
