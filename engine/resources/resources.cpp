#include "engine/resources/resources.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta {

namespace {

using List = std::vector<Resource>;

const List kNoList;

struct IdentityLess {
  bool operator()(const Resource& a, const Resource& b) const { return a.compare_identity(b) < 0; }
};

// Returns the range of entries in the sorted `list` that differ from `resource` only in their
// value.
template <class Entries>
auto identity_range(Entries& list, const Resource& resource) {
  if (list.size() == 1) {  // A fast path for the usual list, whose only entry is the ports.
    const auto order = list.front().compare_identity(resource);
    return std::pair(list.begin() + (order < 0 ? 1 : 0), list.begin() + (order <= 0 ? 1 : 0));
  }
  return std::equal_range(list.begin(), list.end(), resource, IdentityLess{});
}

bool equal_ignoring_uses(const Resource& a, Resource b) {
  b.uses = a.uses;
  return a == b;
}

void merge_value(Resource& into, const Resource& resource) {
  CHECK(addable(into.scalar, resource.scalar));
  into.scalar += resource.scalar;
  into.ranges.add(resource.ranges);
  into.set.add(resource.set);
  into.cards.add(resource.cards);
}

void add_entry(List& list, const Resource& resource) {
  const auto [begin, end] = identity_range(list, resource);
  if (resource.shared) {
    const auto same = std::find_if(
        begin, end, [&](const Resource& entry) { return equal_ignoring_uses(entry, resource); });
    if (same != end) {
      same->uses += resource.uses;
      return;
    }
  } else if (resource.divisible() && begin != end) {
    merge_value(*begin, resource);
    return;
  }
  list.insert(std::upper_bound(begin, end, resource), resource);
}

// Subtracts `taken` from the cards of a `gpus` entry. `left` is the entry's amount after the
// subtraction. If `taken` names a card that the entry does not have, no other card is removed in
// its place, and `left` is raised to the total of the remaining cards.
void subtract_cards(Cards& cards, const Cards& taken, Quantity& left) {
  if (cards.empty()) return;
  cards.subtract(taken);
  if (cards.total() <= left) return;
  if (taken.empty()) cards = cards.first(left);
  left = cards.total();
}

void subtract_entry(List& list, const Resource& resource) {
  const auto [begin, end] = identity_range(list, resource);
  if (begin == end) return;
  if (resource.shared) {
    const auto same = std::find_if(
        begin, end, [&](const Resource& entry) { return equal_ignoring_uses(entry, resource); });
    if (same == end) return;
    if (same->uses > resource.uses) {
      same->uses -= resource.uses;
    } else {
      list.erase(same);
    }
    return;
  }
  if (!resource.divisible()) {
    const auto same = std::find(begin, end, resource);
    if (same != end) list.erase(same);
    return;
  }
  begin->scalar = begin->scalar.without(resource.scalar);
  begin->ranges.subtract(resource.ranges);
  begin->set.subtract(resource.set);
  subtract_cards(begin->cards, resource.cards, begin->scalar);
  if (begin->empty()) list.erase(begin);
}

bool contains_cards(const Cards& cards, const Cards& wanted, Quantity wanted_gpus) {
  if (wanted.empty()) return cards.empty() || wanted_gpus == Quantity{};
  return cards.contains(wanted);
}

// Returns true if `list` contains `resource`, which is an entry of `other`. If `other` has an
// indivisible entry several times, `list` must have that entry at least as often.
bool contains_entry(const List& list, const List& other, const Resource& resource) {
  const auto [begin, end] = identity_range(list, resource);
  if (resource.shared) {
    return std::any_of(begin, end, [&](const Resource& entry) {
      return entry.uses >= resource.uses && equal_ignoring_uses(entry, resource);
    });
  }
  if (!resource.divisible()) {
    const auto [first, last] = identity_range(other, resource);
    return std::count(begin, end, resource) >= std::count(first, last, resource);
  }
  return begin != end && begin->scalar >= resource.scalar &&
         begin->ranges.contains(resource.ranges) && begin->set.contains(resource.set) &&
         contains_cards(begin->cards, resource.cards, resource.scalar);
}

}  // namespace

Resources::Resources(const std::vector<Resource>& entries) {
  for (const Resource& entry : entries) add(entry);
}

const Resources::List& Resources::rest() const { return rest_ ? *rest_ : kNoList; }

void Resources::set_rest(List list) { rest_ = list.empty() ? nullptr : make_ref(std::move(list)); }

std::size_t Resources::plain_index(const Resource& resource) {
  const bool plain = resource.kind == ValueKind::Scalar && !resource.reservations &&
                     !resource.disk && !resource.revocable && !resource.shared &&
                     resource.provider.empty() && resource.name.is_known();
  if (!plain) return kPlainNames.size();
  return static_cast<std::size_t>(
      std::find(kPlainNames.begin(), kPlainNames.end(), resource.name.known()) -
      kPlainNames.begin());
}

Resource Resources::plain(std::size_t index) const {
  Resource resource;
  resource.name = kPlainNames[index];
  resource.scalar = plain_[index];
  if (index == kGpus) resource.cards = cards_;
  return resource;
}

std::size_t Resources::entries() const {
  return rest().size() +
         static_cast<std::size_t>(std::count_if(
             plain_.begin(), plain_.end(), [](Quantity amount) { return amount > Quantity{}; }));
}

std::vector<Resource> Resources::list() const {
  std::vector<Resource> entries;
  for_each([&](const Resource& resource) { entries.push_back(resource); });
  return entries;
}

void Resources::add(const Resource& resource) {
  if (resource.empty()) return;
  const std::size_t index = plain_index(resource);
  if (index < plain_.size()) {
    plain_[index] += resource.scalar;
    CHECK(plain_[index] <= kQuantityMax);
    if (index == kGpus) cards_.add(resource.cards);
    return;
  }
  List list = rest();
  add_entry(list, resource);
  set_rest(std::move(list));
}

void Resources::add_rest(const Resources& other) {
  if (!rest_) {
    rest_ = other.rest_;
    return;
  }
  List list;
  list.reserve(rest().size() + 1);
  list.assign(rest().begin(), rest().end());
  for (const Resource& resource : other.rest()) add_entry(list, resource);
  set_rest(std::move(list));
}

void Resources::subtract_saturating(const Resources& other) {
  for (std::size_t i = 0; i < plain_.size(); ++i) plain_[i] = plain_[i].without(other.plain_[i]);
  subtract_cards(cards_, other.cards_, plain_[kGpus]);
  subtract_rest(other);
}

void Resources::subtract_rest(const Resources& other) {
  if (!rest_ || !other.rest_) return;
  if (rest_.same(other.rest_)) {
    rest_ = nullptr;
    return;
  }
  // Usually whole entries are subtracted. So build the new list without these entries, instead of
  // copying and then erasing them.
  List list;
  auto next = other.rest().begin();
  for (const Resource& resource : rest()) {
    if (next != other.rest().end() && resource == *next) {
      ++next;
    } else {
      if (list.empty()) list.reserve(rest().size());
      list.push_back(resource);
    }
  }
  for (; next != other.rest().end(); ++next) subtract_entry(list, *next);
  set_rest(std::move(list));
}

bool Resources::contains_rest(const Resources& other) const {
  if (rest_.same(other.rest_)) return true;
  return std::all_of(other.rest().begin(), other.rest().end(), [&](const Resource& entry) {
    return contains_entry(rest(), other.rest(), entry);
  });
}

void Resources::sum_rest(Quantities& sums) const {
  for (const Resource& resource : rest()) {
    if (resource.kind == ValueKind::Scalar) sums.add(resource.name, resource.scalar);
  }
}

Quantities Resources::ordinary() const {
  Quantities sums;
  for (std::size_t i = 0; i < plain_.size(); ++i) sums.add(kPlainNames[i], plain_[i]);
  for (const Resource& resource : rest()) {
    if (resource.ordinary()) sums.add(resource.name, resource.scalar);
  }
  return sums;
}

Quantities Resources::quantities() const {
  Quantities sums = scalars();
  if (!rest_) return sums;
  for (const Resource& resource : rest()) {
    if (resource.kind != ValueKind::Scalar) sums.add(resource.name, resource.quantity());
  }
  return sums;
}

Quantity Resources::total(const ResourceName& name) const {
  Quantity sum;
  for (std::size_t i = 0; i < plain_.size(); ++i) {
    if (name.is(kPlainNames[i])) sum = plain_[i];
  }
  for (const Resource& resource : rest()) {
    if (resource.name == name) sum += resource.quantity();
  }
  return sum;
}

Ranges Resources::ports() const {
  Ranges all;
  for (const Resource& resource : rest()) {
    if (resource.name.is(KnownName::Ports)) all.add(resource.ranges);
  }
  return all;
}

Cards Resources::cards() const {
  Cards all = cards_;
  for (const Resource& resource : rest()) all.add(resource.cards);
  return all;
}

std::strong_ordering operator<=>(const Resources& a, const Resources& b) {
  if (const auto order = a.plain_ <=> b.plain_; order != 0) return order;
  if (const auto order = a.cards_ <=> b.cards_; order != 0) return order;
  if (a.rest_.same(b.rest_)) return std::strong_ordering::equal;
  return a.rest() <=> b.rest();
}

Result<void> validate(const Resources& resources) {
  // A fast path: most collections have only plain amounts, for which only the size needs checking.
  const auto& plain = resources.plain_;
  const bool simple = !resources.rest_ && resources.cards_.empty();
  if (simple && *std::max_element(plain.begin(), plain.end()) <= kQuantityMax) return {};
  std::map<ResourceName, ValueKind> kinds;
  std::set<std::pair<std::string, Text>> volumes;
  for (const Resource& resource : resources.list()) {
    TRY(validate(resource));
    const auto [known, first] = kinds.emplace(resource.name, resource.kind);
    if (!first && known->second != resource.kind) {
      return refuse(quote_input(resource.name.view()) +
                    " has values of different kinds; expected one kind");
    }
    if (!resource.persistent_volume()) continue;
    const Text& id = resource.disk->persistence_id;
    if (volumes.emplace(resource.role(), id).second) continue;
    return refuse("two volumes of role " + quote_input(resource.role()) +
                  " have the persistence id " + quote_input(id.view()) +
                  "; expected different ids");
  }
  return resources.cards().validate();
}

Result<Resources> Resources::validated(const std::vector<Resource>& entries) {
  if (entries.size() > kEntriesMax) {
    return refuse(std::to_string(entries.size()) + " resources are too many; at most " +
                  std::to_string(kEntriesMax));
  }
  std::map<ResourceName, Quantity> sums;
  Resources resources;
  for (const Resource& entry : entries) {
    TRY(validate(entry));
    Quantity& sum = sums[entry.name];
    sum += entry.quantity();
    if (sum > kQuantityMax) {
      return refuse(std::string(entry.name.view()) + " sums to " + to_string(sum) + "; at most " +
                    to_string(kQuantityMax));
    }
    resources.add(entry);
  }
  TRY(validate(resources));
  return resources;
}

}  // namespace meseta
