// Resources is a collection of resources on one agent: its total, an offer, or those of a task.
//
// The collection is canonical: equal resources are equal objects, in whatever order they were
// added. Entries with equal properties (see Resource) are merged, and empty ones removed. Reserved
// and unreserved `cpus` are different entries. One never replaces the other.
//
// Most copies have only unreserved scalars and a few GPU cards. These are stored in the object, in
// 64 bytes, and take a few nanoseconds to copy, add, subtract or compare. The rest (ports, sets,
// reserved and revocable resources, volumes, unknown names) is in one shared list. A copy increases
// its count, a change makes a new list.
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
  static constexpr std::size_t kEntriesMax = 65'536;  // The most entries in a text or a message.
  Resources() = default;
  explicit Resources(const Resource& resource) { add(resource); }
  explicit Resources(const std::vector<Resource>& entries);

  // For external input. Refuses entries and collections that validate() refuses, more than
  // kEntriesMax entries, and sums above kQuantityMax.
  [[nodiscard]] static Result<Resources> validated(const std::vector<Resource>& entries);
  [[nodiscard]] bool empty() const;
  [[nodiscard]] bool simple() const { return !rest_; }  // All of it is stored in the object.
  [[nodiscard]] std::size_t entries() const;
  [[nodiscard]] std::vector<Resource> list() const;  // In canonical order.

  void add(const Resource& resource);  // Both CHECK that sums are at most kQuantityMax.
  void add(const Resources& other);

  // subtract() CHECKs that `other` is contained. subtract_saturating() subtracts the contained part
  // of it. If `other` has gpus without cards, it removes the cards with the highest numbers.
  void subtract(const Resources& other);
  void subtract_saturating(const Resources& other);

  // Whether `other` can be subtracted. Indivisible entries must be equal. If these resources name
  // cards, `other` must name its cards, too (see assign_cards).
  [[nodiscard]] bool contains(const Resources& other) const;
  [[nodiscard]] bool contains(const Quantities& amounts) const;  // Compares with quantities().

  // The sum for each name, with reserved and revocable resources. A shared volume counts once.
  [[nodiscard]] Quantities scalars() const;     // Only scalars. Shares are computed from these.
  [[nodiscard]] Quantities ordinary() const;    // Only unreserved, non-revocable scalars.
  [[nodiscard]] Quantities quantities() const;  // Also ranges and sets, by their count.
  void add_scalars_to(Quantities& sums) const;
  [[nodiscard]] Quantity total(const ResourceName& name) const;
  [[nodiscard]] Quantity cpus() const { return rest_ ? total(KnownName::Cpus) : plain_[0]; }
  [[nodiscard]] Quantity mem() const { return rest_ ? total(KnownName::Mem) : plain_[3]; }
  [[nodiscard]] Quantity disk() const { return rest_ ? total(KnownName::Disk) : plain_[1]; }
  [[nodiscard]] Quantity gpus() const { return rest_ ? total(KnownName::Gpus) : plain_[2]; }
  [[nodiscard]] Ranges ports() const;  // All ports, reserved or not.
  [[nodiscard]] Cards cards() const;   // All cards, reserved or not.

  // Parts of the collection. filter() takes a predicate on a Resource. allocatable_to() returns the
  // unreserved resources and those reserved for the role or for a role above it.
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
  // The same resources without reservations, with one more reservation on each stack, or without
  // the last one. pop_reservation() CHECKs that each entry is reserved.
  [[nodiscard]] Resources to_unreserved() const;
  [[nodiscard]] Resources push_reservation(const Reservation& reservation) const;
  [[nodiscard]] Resources pop_reservation() const;

  // At most this amount of one name, or of all names, where names absent in `amounts` are removed.
  // An entry that is too large is cut, or removed if it is indivisible. Ranges and sets stay.
  [[nodiscard]] Resources shrink_to(const ResourceName& name, Quantity amount) const;
  [[nodiscard]] Resources shrink_to(const Quantities& amounts) const;

  // Adds cards to `gpus` entries without cards: the cards 0, 1, ... for an agent's total, and those
  // that Cards::pick chooses from `from` for a task. Refused if there are not enough.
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
  // Refuses invalid entries, values of different kinds for one name, two volumes with the same role
  // and id, and more than 1000 thousandths of a card.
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

  // The position in `plain_`, or kPlainNames.size() if the resource belongs in `rest_`.
  static std::size_t plain_index(const Resource& resource);
  [[nodiscard]] Resource plain(std::size_t index) const;
  [[nodiscard]] const List& rest() const;
  void hold(List list);
  void sum_rest(Quantities& sums) const;  // Adds its scalars.
  void add_rest(const Resources& other);
  void subtract_rest(const Resources& other);
  [[nodiscard]] bool contains_cards_of(const Resources& other) const;
  [[nodiscard]] bool contains_rest(const Resources& other) const;

  std::array<Quantity, 4> plain_{};  // Unreserved cpus, disk, gpus, mem.
  Cards cards_;                      // The cards of the unreserved gpus.
  Ref<List> rest_;                   // Sorted by operator<=> and merged. Null if empty.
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
  // A single test for all four. If it fails, one of the sums may be too large.
  if (most >= kQuantityMax.milli) {
    for (const Quantity& amount : plain_) CHECK(amount <= kQuantityMax);
  }
  cards_.add(other.cards_);
  if (other.rest_) add_rest(other);
}

// `other` has gpus.
inline bool Resources::contains_cards_of(const Resources& other) const {
  return other.cards_.empty() ? cards_.empty() : cards_.contains(other.cards_);
}

inline bool Resources::contains(const Resources& other) const {
  std::int64_t missing = 0;  // Negative if any difference is.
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

// The scalars are usually enough. Then the ranges need not be counted.
inline bool Resources::contains(const Quantities& amounts) const {
  return scalars().contains(amounts) || (rest_ && quantities().contains(amounts));
}

template <class Visit>
void Resources::for_each(Visit&& visit) const {
  std::size_t next = 0;
  // An unreserved scalar comes before other entries with its name.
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
  kept.hold(std::move(list));
  return kept;
}

}  // namespace meseta
