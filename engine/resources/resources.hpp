// Resources is a collection of resources on one agent, such as the agent's total, an offer, or the
// resources of a task.
//
// The collection has a canonical form, so equal resources compare equal regardless of the order in
// which they were added. Entries with equal properties (see Resource) are merged, and empty entries
// are removed. Reserved and unreserved `cpus` are different entries, and one cannot be used in
// place of the other.
//
// Most collections have only unreserved scalars and a few GPU cards. These are stored inside the
// object, in 64 bytes, and take a few nanoseconds to copy, add, subtract or compare. Everything
// else (ports, sets, reserved and revocable resources, volumes and custom names) is in one shared
// list. Copying the collection increments that list's reference count, and changing it creates a
// new list.
//
// Use Quantities to sum over several agents.
#pragma once

#include <algorithm>
#include <array>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/base/check.hpp"
#include "engine/base/ref.hpp"
#include "engine/base/result.hpp"
#include "engine/resources/cards.hpp"
#include "engine/resources/quantities.hpp"
#include "engine/resources/resource.hpp"

namespace meseta {

class Resources {
 public:
  // The maximum number of entries in a text or a message.
  static constexpr std::size_t kEntriesMax = 65'536;
  Resources() = default;
  explicit Resources(const Resource& resource) { add(resource); }
  explicit Resources(const std::vector<Resource>& entries);

  // Creates Resources from external input. Returns an error if validate() rejects an entry or the
  // whole collection, if there are more than kEntriesMax entries, or if a sum exceeds kQuantityMax.
  [[nodiscard]] static Result<Resources> validated(const std::vector<Resource>& entries);
  [[nodiscard]] bool empty() const;
  // Returns true if the collection has only plain, unreserved amounts of cpus, mem, disk and gpus.
  [[nodiscard]] bool simple() const { return !rest_; }
  [[nodiscard]] std::size_t entries() const;
  [[nodiscard]] std::vector<Resource> list() const;  // Returns all entries in canonical order.

  // These functions add resources, and CHECK that no sum exceeds kQuantityMax.
  void add(const Resource& resource);
  void add(const Resources& other);

  // subtract() CHECKs that this collection contains `other`. subtract_saturating() instead
  // subtracts only the part of `other` that is contained. If `other` has gpus without naming cards,
  // subtract_saturating() removes the cards with the highest numbers.
  void subtract(const Resources& other);
  void subtract_saturating(const Resources& other);

  // Returns true if `other` can be subtracted from these resources. An indivisible entry must match
  // exactly. If these resources name their GPU cards, `other` must name its cards too (see
  // assign_cards()).
  [[nodiscard]] bool contains(const Resources& other) const;
  // Returns true if quantities() has at least these amounts.
  [[nodiscard]] bool contains(const Quantities& amounts) const;

  // These functions return the sum for each resource name. A shared volume counts once.
  // Sums all scalars, including reserved and revocable ones. Shares are computed from this.
  [[nodiscard]] Quantities scalars() const;
  [[nodiscard]] Quantities ordinary() const;  // Sums only the unreserved, non-revocable scalars.
  // Sums all scalars, and also counts the elements of ranges and sets.
  [[nodiscard]] Quantities quantities() const;
  void add_scalars_to(Quantities& sums) const;
  [[nodiscard]] Quantity total(const ResourceName& name) const;
  [[nodiscard]] Quantity cpus() const { return rest_ ? total(KnownName::Cpus) : plain_[0]; }
  [[nodiscard]] Quantity mem() const { return rest_ ? total(KnownName::Mem) : plain_[3]; }
  [[nodiscard]] Quantity disk() const { return rest_ ? total(KnownName::Disk) : plain_[1]; }
  [[nodiscard]] Quantity gpus() const { return rest_ ? total(KnownName::Gpus) : plain_[2]; }
  [[nodiscard]] Ranges ports() const;  // Returns all ports, whether reserved or not.
  [[nodiscard]] Cards cards() const;   // Returns all GPU cards, whether reserved or not.

  // These functions return a part of the collection. filter() keeps each Resource for which `keep`
  // is true. allocatable_to() returns the unreserved resources, and the resources that are reserved
  // for the role or for a role above it.
  template <class Keep>
  [[nodiscard]] Resources filter(Keep&& keep) const;
  [[nodiscard]] Resources unreserved() const;
  [[nodiscard]] Resources reserved() const;
  [[nodiscard]] Resources reserved_to(std::string_view role) const;
  [[nodiscard]] Resources allocatable_to(std::string_view role) const;
  [[nodiscard]] Resources revocable() const;
  [[nodiscard]] Resources non_revocable() const;
  [[nodiscard]] Resources persistent_volumes() const;
  [[nodiscard]] Resources shared() const;
  [[nodiscard]] Resources non_shared() const;
  [[nodiscard]] Resources non_scalars() const;
  // These functions return a copy with changed reservations. to_unreserved() removes all
  // reservations, push_reservation() adds one to each entry's stack, and pop_reservation() removes
  // the last one from each stack. pop_reservation() CHECKs that each entry is reserved.
  [[nodiscard]] Resources to_unreserved() const;
  [[nodiscard]] Resources push_reservation(const Reservation& reservation) const;
  [[nodiscard]] Resources pop_reservation() const;

  // These functions return a copy whose scalars are reduced to at most the given amounts. The
  // second overload removes the scalars whose names are not in `amounts`. An entry that is too
  // large is reduced, or removed if it is indivisible. Ranges and sets are kept unchanged.
  [[nodiscard]] Resources shrink_to(const ResourceName& name, Quantity amount) const;
  [[nodiscard]] Resources shrink_to(const Quantities& amounts) const;

  // These functions return a copy in which each `gpus` entry names its cards. with_whole_cards() is
  // for an agent's total, and numbers the cards 0, 1, and so on. assign_cards() is for a task, and
  // takes the cards that Cards::pick() chooses from `from`. They return an error if the cards
  // cannot be assigned.
  [[nodiscard]] Result<Resources> with_whole_cards() const;
  [[nodiscard]] Result<Resources> assign_cards(const Resources& from) const;

  // Calls `visit(const Resource&)` for each entry in canonical order.
  template <class Visit>
  void for_each(Visit&& visit) const;

  friend Resources operator+(Resources a, const Resources& b) { return a += b; }
  friend Resources operator-(Resources a, const Resources& b) { return a -= b; }
  Resources& operator+=(const Resources& other) { return add(other), *this; }
  Resources& operator-=(const Resources& other) { return subtract(other), *this; }
  friend bool operator==(const Resources& a, const Resources& b);
  friend std::strong_ordering operator<=>(const Resources& a, const Resources& b);
  // Returns an error for an invalid entry, values of different kinds under one name, two volumes
  // with the same role and id, or more than 1000 thousandths of one card.
  friend Result<void> validate(const Resources& resources);

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("cpus", self.plain_[0]);
    v("disk", self.plain_[1]);
    v("gpus", self.plain_[2]);
    v("mem", self.plain_[3]);
    v("cards", self.cards_);
    v("rest", self.rest_);
  }

 private:
  using List = std::vector<Resource>;
  static constexpr std::array kPlainNames{KnownName::Cpus, KnownName::Disk, KnownName::Gpus,
                                          KnownName::Mem};
  static constexpr std::size_t kGpus = 2;

  // Returns the resource's index in `plain_`, or kPlainNames.size() if the resource belongs in
  // `rest_`.
  static std::size_t plain_index(const Resource& resource);
  [[nodiscard]] Resource plain(std::size_t index) const;
  [[nodiscard]] const List& rest() const;
  void set_rest(List list);
  void sum_rest(Quantities& sums) const;  // Adds the scalars in `rest_` to `sums`.
  void add_rest(const Resources& other);
  void subtract_rest(const Resources& other);
  [[nodiscard]] bool contains_cards_of(const Resources& other) const;
  [[nodiscard]] bool contains_rest(const Resources& other) const;

  // The plain, unreserved amounts of cpus, disk, gpus and mem, in this order.
  std::array<Quantity, 4> plain_{};
  Cards cards_;  // The cards of the unreserved gpus.
  // All entries that do not fit into `plain_`, merged and sorted by operator<=>. Null if there are
  // none.
  Ref<List> rest_;
};

[[nodiscard]] Result<void> validate(const Resources& resources);

inline bool Resources::empty() const {
  const std::int64_t any = plain_[0].milli | plain_[1].milli | plain_[2].milli | plain_[3].milli;
  return any == 0 && !rest_;
}

inline bool operator==(const Resources& a, const Resources& b) {
  std::int64_t differ = 0;
  for (std::size_t i = 0; i < a.plain_.size(); ++i) differ |= a.plain_[i].milli ^ b.plain_[i].milli;
  return differ == 0 && a.cards_ == b.cards_ && a.rest_ == b.rest_;
}

inline void Resources::add(const Resources& other) {
  std::int64_t most = 0;
  for (std::size_t i = 0; i < plain_.size(); ++i) {
    plain_[i] += other.plain_[i];
    most |= plain_[i].milli;
  }
  // `most` is the bitwise OR of the four sums. The sums need checking one by one only if `most`
  // reaches the limit.
  if (most >= kQuantityMax.milli) {
    for (const Quantity& amount : plain_) CHECK(amount <= kQuantityMax);
  }
  cards_.add(other.cards_);
  if (other.rest_) add_rest(other);
}

// Returns true if `cards_` contains the cards of `other`, or if neither side names cards. Called
// only if `other` has unreserved gpus.
inline bool Resources::contains_cards_of(const Resources& other) const {
  return other.cards_.empty() ? cards_.empty() : cards_.contains(other.cards_);
}

inline bool Resources::contains(const Resources& other) const {
  // The bitwise OR of all differences, which is negative if any difference is negative.
  std::int64_t missing = 0;
  for (std::size_t i = 0; i < plain_.size(); ++i) missing |= (plain_[i] - other.plain_[i]).milli;
  if (missing < 0) return false;
  if (other.plain_[kGpus] > Quantity{} && !contains_cards_of(other)) return false;
  return !other.rest_ || contains_rest(other);
}

inline void Resources::subtract(const Resources& other) {
  CHECK(contains(other));
  for (std::size_t i = 0; i < plain_.size(); ++i) plain_[i] -= other.plain_[i];
  cards_.subtract(other.cards_);
  if (other.rest_) subtract_rest(other);
}

inline void Resources::add_scalars_to(Quantities& sums) const {
  for (std::size_t i = 0; i < plain_.size(); ++i) sums.add(kPlainNames[i], plain_[i]);
  if (rest_) sum_rest(sums);
}

inline Quantities Resources::scalars() const {
  Quantities sums;
  add_scalars_to(sums);
  return sums;
}

// Compare with the scalars first. That usually succeeds, and avoids counting the elements of
// ranges.
inline bool Resources::contains(const Quantities& amounts) const {
  return scalars().contains(amounts) || (rest_ && quantities().contains(amounts));
}

template <class Visit>
void Resources::for_each(Visit&& visit) const {
  std::size_t next = 0;
  // Merge `plain_` with the sorted list. A plain amount comes before all other entries with the
  // same name.
  const auto plain_until = [&](const ResourceName* bound) {
    for (; next < plain_.size(); ++next) {
      if (bound != nullptr && *bound < kPlainNames[next]) return;
      if (plain_[next] > Quantity{}) visit(std::as_const(*this).plain(next));
    }
  };
  for (const Resource& resource : rest()) {
    plain_until(&resource.name);
    visit(resource);
  }
  plain_until(nullptr);
}

template <class Keep>
Resources Resources::filter(Keep&& keep) const {
  Resources kept;
  for (std::size_t i = 0; i < plain_.size(); ++i) {
    if (plain_[i] == Quantity{} || !keep(plain(i))) continue;
    kept.plain_[i] = plain_[i];
    if (i == kGpus) kept.cards_ = cards_;
  }
  if (!rest_) return kept;
  const auto keeps = [&](const Resource& resource) { return keep(resource); };
  if (std::all_of(rest().begin(), rest().end(), keeps)) {
    kept.rest_ = rest_;
    return kept;
  }
  List list;
  std::copy_if(rest().begin(), rest().end(), std::back_inserter(list), keeps);
  kept.set_rest(std::move(list));
  return kept;
}

}  // namespace meseta
