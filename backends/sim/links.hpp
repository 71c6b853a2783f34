// Links records which computers of the simulated network can reach each other.
//
// A place is a computer, and stays the same when a process on it restarts. Every pair of places has
// a link in each direction, which works until a fault cuts it. Cuts are counted, so a link that two
// faults have cut works again only after both faults have healed. A split separates a group of
// places from all other places, including the quorum, and the links within each side keep working.
// kQuorum is the special place that holds the election's lease and the registry.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/base/lookup.hpp"

namespace meseta {

struct Place {
  std::uint32_t value = UINT32_MAX;

  friend constexpr auto operator<=>(Place, Place) = default;
};

inline constexpr Place kQuorum{UINT32_MAX - 1};

class Links {
 public:
  // cut() breaks the link from `from` to `to`, in that direction only. mend() undoes one such cut.
  void cut(Place from, Place to);
  void mend(Place from, Place to);
  // The direction of the links that isolate() cuts and rejoin() restores: all incoming links of a
  // place, all outgoing links, or both.
  enum Way : std::uint8_t { In = 1, Out = 2, Both = 3 };
  void isolate(Place place, Way way = Both);
  void rejoin(Place place, Way way = Both);
  // set_apart() cuts all links of a place except its links to and from the quorum. take_in() undoes
  // this.
  void set_apart(Place place);
  void take_in(Place place);
  // Separates `places` from all other places. Pass the same `number` to unite() to undo the split.
  void split(std::uint32_t number, std::vector<Place> places);
  void unite(std::uint32_t number);

  [[nodiscard]] bool has_cuts() const { return cuts_ > 0; }
  [[nodiscard]] bool passes(Place from, Place to) const {
    return cuts_ == 0 || passes_somewhere(from, to);
  }

 private:
  [[nodiscard]] bool passes_somewhere(Place from, Place to) const;
  using Counts = std::vector<std::uint32_t>;
  struct Split {
    std::uint32_t number;
    std::vector<Place> places;  // Sorted.
  };

  static bool contains(const Counts& counts, Place place) {
    return place.value < counts.size() && counts[place.value] > 0;
  }
  void increment(Counts& counts, Place place);
  void decrement(Counts& counts, Place place);

  std::uint64_t cuts_ = 0;  // The total number of active cuts of all kinds.
  Counts inbound_cuts_;
  Counts outbound_cuts_;
  Counts isolated_;
  std::vector<Split> splits_;
  Lookup<std::uint64_t, std::uint32_t> one_way_;
};

}  // namespace meseta
