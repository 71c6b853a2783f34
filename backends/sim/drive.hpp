// drive() runs one step of a simulation: the next entry of the agenda or the next event of the
// loop.
#pragma once

#include "backends/sim/agenda.hpp"
#include "backends/sim/sim_clock.hpp"
#include "engine/loop/loop.hpp"

namespace meseta {

// Advances the clock to the earliest agenda entry or event, runs that single entry or event, and
// returns true. Returns false and changes nothing if there is nothing to run up to and including
// `until`.
inline bool drive(SimClock& clock, Agenda& agenda, Loop& loop, Time until) {
  const Time world = agenda.next();
  const Time event = loop.next();
  const Time next = world <= event ? world : event;
  if (next == kTimeMax || next > until) return false;
  clock.advance(next);
  if (world <= event) {
    agenda.step();
  } else {
    loop.step();
  }
  return true;
}

}  // namespace meseta
