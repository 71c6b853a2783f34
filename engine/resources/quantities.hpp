// Quantities holds an amount for each resource name, without any roles, reservations or agents.
//
// Shares, quotas and headroom are computed from Quantities. A resource that is not a scalar is
// represented by its count, such as the number of ports. An absent name has the amount 0, and
// amounts of 0 are not stored, so two objects with the same amounts compare equal.
//
// The amounts of the names in KnownName are in a fixed array, so copying, adding and comparing take
// nanoseconds and allocate no memory. Other names are in a shared list, which most objects do not
// need.
#pragma once

#include <algorithm>
#include <array>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <utility>
#include <vector>

#include "engine/base/check.hpp"
#include "engine/base/ref.hpp"
#include "engine/resources/quantity.hpp"
#include "engine/resources/resource_name.hpp"

namespace meseta {

class Quantities {
 public:
  struct Amount {
    ResourceName name;
    Quantity quantity;

    friend bool operator==(const Amount&, const Amount&) = default;
    friend std::strong_ordering operator<=>(const Amount&, const Amount&) = default;

    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      v("name", self.name);
      v("quantity", self.quantity);
    }
  };

  Quantities() = default;
  Quantities(std::initializer_list<Amount> amounts) {
    for (const Amount& amount : amounts) add(amount.name, amount.quantity);
  }

  [[nodiscard]] Quantity get(KnownName name) const { return known_[index(name)]; }
  [[nodiscard]] Quantity get(const ResourceName& name) const;
  void set(const ResourceName& name, Quantity quantity);

  // These functions add amounts, and CHECK that no sum exceeds kQuantityMax. Call addable() first
  // if the amounts come from external input.
  void add(const ResourceName& name, Quantity quantity);
  void add(KnownName name, Quantity quantity) {
    Quantity& amount = known_[index(name)];
    amount += quantity;
    CHECK(amount <= kQuantityMax);
  }
  Quantities& operator+=(const Quantities& other);
  [[nodiscard]] bool addable(const Quantities& other) const;

  // These functions subtract amounts. A result that would be negative becomes 0.
  void subtract(const ResourceName& name, Quantity quantity);
  Quantities& operator-=(const Quantities& other);

  // Returns true if this object has at least as much of each resource as `other`.
  [[nodiscard]] bool contains(const Quantities& other) const;

  [[nodiscard]] bool empty() const;

  // These functions return the smaller or the larger of the two amounts for each resource. An
  // absent resource counts as 0.
  [[nodiscard]] Quantities min(const Quantities& other) const;
  [[nodiscard]] Quantities max(const Quantities& other) const;

  // Calls `visit(const ResourceName&, Quantity)` for each positive amount, in the order of names.
  template <class Visit>
  void for_each(Visit&& visit) const;

  friend Quantities operator+(Quantities a, const Quantities& b) { return a += b; }
  friend Quantities operator-(Quantities a, const Quantities& b) { return a -= b; }
  friend bool operator==(const Quantities& a, const Quantities& b) {
    return a.known_ == b.known_ && a.others_ == b.others_;
  }
  // An arbitrary total order, which is the same in every run.
  friend std::strong_ordering operator<=>(const Quantities& a, const Quantities& b);

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("cpus", self.known_[0]);
    v("disk", self.known_[1]);
    v("ephemeral_ports", self.known_[2]);
    v("gpus", self.known_[3]);
    v("mem", self.known_[4]);
    v("ports", self.known_[5]);
    v("others", self.others_);
  }

 private:
  static constexpr std::size_t index(KnownName name) { return static_cast<std::size_t>(name); }

  // Replaces each amount in `others_` by `combine(mine, theirs)`, where `theirs` is the amount in
  // `other`. An absent amount is passed as 0.
  template <class Combine>
  void combine_others(const Quantities& other, Combine&& combine);
  void add_others(const Quantities& other);
  void subtract_others(const Quantities& other);
  [[nodiscard]] bool contains_others(const Quantities& other) const;

  std::array<Quantity, kKnownNames> known_{};

  // The positive amounts of resources that are not in KnownName, sorted by name. Null if there are
  // none.
  Ref<std::vector<Amount>> others_;
};

// Formats the amounts as text, such as `cpus:4;mem:1024`, sorted by name. Returns an empty string
// if there are no amounts.
[[nodiscard]] std::string to_string(const Quantities& quantities);

// The maximum length of the text that parse_quantities() accepts, in bytes.
inline constexpr std::size_t kQuantitiesTextMax = 65'536;

// Parses amounts such as `cpus:4;mem:1024`. An error message begins with `column N: `, where the
// first column is 1.
[[nodiscard]] Result<Quantities> parse_quantities(std::string_view text);

// Sums and differences are computed in a local copy, which is then stored as a whole. Callers
// usually read the whole array next, and a CPU stalls on a wide load that follows several narrow
// stores.
inline Quantities& Quantities::operator+=(const Quantities& other) {
  auto sums = known_;
  std::int64_t most = 0;
  for (std::size_t i = 0; i < kKnownNames; ++i) {
    sums[i] += other.known_[i];
    most |= sums[i].milli;
  }
  known_ = sums;
  // `most` is the bitwise OR of all sums, so this one test catches every sum that may exceed the
  // limit. That is cheaper than comparing each sum.
  if (most >= kQuantityMax.milli) [[unlikely]] {
    CHECK(addable({}));
  }
  if (other.others_) add_others(other);
  return *this;
}

inline Quantities& Quantities::operator-=(const Quantities& other) {
  auto left = known_;
  // The bitwise OR of all differences, which is negative if any difference is negative.
  std::int64_t missing = 0;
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
