// Troubles is the list of active faults, which network, store and launcher look up.
//
// Most faults that last are conditions, such as a slow disk. They are in this list while they last,
// and the ports look them up for each message, write or task. That is one comparison if no fault of
// the kind is active. A place is a computer, so a process that restarts there has the same faults.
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
  // An empty list, which ports use by default.
  static const Troubles& none();

  // `fault` identifies it for end(). `until` is when it will heal; kTimeMax: never.
  void begin(std::uint32_t fault, Trouble kind, std::vector<Place> places, std::int64_t size,
             Time until);
  void end(std::uint32_t fault);

  [[nodiscard]] bool any() const { return !now_.empty(); }
  [[nodiscard]] bool at(Place place, Trouble kind) const { return until(place, kind) != Time{}; }
  // The greatest size of the active faults of that kind; 0 if there are none.
  [[nodiscard]] std::int64_t size(Place place, Trouble kind) const {
    return any(kind) ? greatest(place, kind) : 0;
  }
  // When the last active fault of that kind heals; Time{} if there are none.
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
  void note_kinds();
  [[nodiscard]] bool any(Trouble kind) const { return kinds_[static_cast<std::uint8_t>(kind)]; }

  std::vector<Entry> now_;
  std::bitset<256> kinds_;  // The kinds in now_.
};

}  // namespace meseta
