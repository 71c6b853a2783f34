// Links is the connectivity of the simulated network: which computer reaches which.
//
// Every pair of places is linked, in each direction separately, until a fault cuts the link. Cuts
// are counted: a link that two faults have cut works again only after both have healed. A split
// separates some places from all others, including the quorum; the links within each part stay. A
// place is a computer, and stays the same when a process on it restarts. kQuorum is the place of
// the election's lease and of the registry.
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
  // In one direction.
  void cut(Place from, Place to);
  void mend(Place from, Place to);
  // All links of a place, in both directions or in one.
  enum Way : std::uint8_t { In = 1, Out = 2, Both = 3 };
  void isolate(Place place, Way way = Both);
  void rejoin(Place place, Way way = Both);
  // All links except those to the quorum.
  void set_apart(Place place);
  void take_in(Place place);
  // `number` identifies the split for unite().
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

  static bool counted(const Counts& counts, Place place) {
    return place.value < counts.size() && counts[place.value] > 0;
  }
  void count(Counts& counts, Place place);
  void discount(Counts& counts, Place place);

  std::uint64_t cuts_ = 0;  // All cuts in force.
  Counts deaf_;
  Counts mute_;
  Counts apart_;
  std::vector<Split> splits_;
  Lookup<std::uint64_t, std::uint32_t> one_way_;
};

}  // namespace meseta
