#include "backends/sim/checkers/checker_list.hpp"

#include <bit>

#include "engine/base/check.hpp"

namespace meseta {

void CheckerList::add(Checker& checker) {
  CHECK(all_.size() < kMax);
  const EventFilter watched = checker.watched();
  for (std::size_t place = 0; place < EventFilter::kSize; ++place) {
    watchers_[place] |= std::uint32_t{watched.has(place)} << all_.size();
  }
  all_.push_back(&checker);
}

void CheckerList::show(const Handled& what, std::span<const Want> wants, Time now) const {
  std::uint32_t watching = watchers_[EventFilter::place(what.event.kind())];
  for (const Want& want : wants) watching |= watchers_[EventFilter::place(want)];
  for (; watching != 0; watching &= watching - 1) {
    all_[static_cast<std::size_t>(std::countr_zero(watching))]->handled(what, wants, now);
  }
}

}  // namespace meseta
