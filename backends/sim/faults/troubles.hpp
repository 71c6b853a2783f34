// Troubles is the list of active faults, which the simulated network, store and launcher look up.
//
// Most lasting faults are conditions, such as a slow disk. Such a fault is in this list while it
// lasts, and the ports look it up for each message, write or task. A lookup costs one comparison if
// no fault of that kind is active. Faults apply to places, which are computers, so a process that
// restarts at a place has the same faults as before.
#pragma once

#include <bitset>
#include <cstdint>
#include <vector>

#include "backends/sim/links.hpp"
#include "engine/base/time.hpp"
#include "model/scenario/fault.hpp"

namespace meseta {

using Trouble = FaultSpec::Kind;

class Troubles {
 public:
  // Returns an empty list, which the ports use by default.
  static const Troubles& none();

  // Adds a fault that is active at `places`. `fault` is the number by which end() removes it.
  // `until` is the time at which it will heal, or kTimeMax if it never heals.
  void begin(std::uint32_t fault, Trouble kind, std::vector<Place> places, std::int64_t size,
             Time until);
  void end(std::uint32_t fault);

  [[nodiscard]] bool any() const { return !active_.empty(); }
  [[nodiscard]] bool at(Place place, Trouble kind) const { return until(place, kind) != Time{}; }
  // Returns the greatest size among the active faults of this kind at the place, or 0 if there are
  // none.
  [[nodiscard]] std::int64_t size(Place place, Trouble kind) const {
    return any(kind) ? greatest(place, kind) : 0;
  }
  // Returns the time at which the last active fault of this kind at the place heals, or Time{} if
  // there are none.
  [[nodiscard]] Time until(Place place, Trouble kind) const {
    return any(kind) ? last(place, kind) : Time{};
  }

 private:
  struct Entry {
    std::uint32_t fault;
    Trouble kind;
    std::vector<Place> places;  // Sorted.
    std::int64_t size;
    Time until;
  };

  [[nodiscard]] std::int64_t greatest(Place place, Trouble kind) const;
  [[nodiscard]] Time last(Place place, Trouble kind) const;
  void update_kinds();
  [[nodiscard]] bool any(Trouble kind) const { return kinds_[static_cast<std::uint8_t>(kind)]; }

  std::vector<Entry> active_;
  // One bit for each kind of fault, which is set if active_ has such a fault.
  std::bitset<256> kinds_;
};

}  // namespace meseta
