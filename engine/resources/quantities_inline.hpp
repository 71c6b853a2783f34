// Quantities is declared in quantities.hpp. Here are its templates and its most frequent functions.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "engine/base/check.hpp"
#include "engine/resources/quantities.hpp"

namespace meseta {

// Sums and differences are computed in a copy and stored at once. All of them are usually read
// next, and a processor delays a large load after small stores.
inline Quantities& Quantities::operator+=(const Quantities& other) {
  auto sums = known_;
  std::int64_t most = 0;
  for (std::size_t i = 0; i < kKnownNames; ++i) {
    sums[i] += other.known_[i];
    most |= sums[i].milli;
  }
  known_ = sums;
  // Cheaper than comparing each sum. It is true if any sum may exceed the limit.
  if (most >= kQuantityMax.milli) [[unlikely]] {
    CHECK(addable({}));
  }
  if (other.others_) add_others(other);
  return *this;
}

inline Quantities& Quantities::operator-=(const Quantities& other) {
  auto left = known_;
  std::int64_t missing = 0;  // Negative if any difference is.
  for (std::size_t i = 0; i < kKnownNames; ++i) {
    left[i] -= other.known_[i];
    missing |= left[i].milli;
  }
  known_ = left;
  if (missing < 0) [[unlikely]] {
    for (Quantity& amount : known_) amount = std::max(amount, Quantity{});
  }
  if (other.others_) subtract_others(other);
  return *this;
}

inline bool Quantities::contains(const Quantities& other) const {
  std::int64_t missing = 0;
  for (std::size_t i = 0; i < kKnownNames; ++i) missing |= (known_[i] - other.known_[i]).milli;
  return missing >= 0 && (!other.others_ || contains_others(other));
}

inline bool Quantities::empty() const {
  std::int64_t any = 0;
  for (const Quantity& amount : known_) any |= amount.milli;
  return any == 0 && !others_;
}

template <class Visit>
void Quantities::for_each(Visit&& visit) const {
  std::size_t known = 0;
  const auto known_before = [&](const ResourceName* bound) {
    for (; known < kKnownNames; ++known) {
      const ResourceName name(static_cast<KnownName>(known));
      if (bound != nullptr && !(name < *bound)) return;
      if (known_[known] > Quantity{}) visit(name, known_[known]);
    }
  };
  if (others_) {
    for (const Amount& amount : *others_) {
      known_before(&amount.name);
      visit(amount.name, amount.quantity);
    }
  }
  known_before(nullptr);
}

}  // namespace meseta
