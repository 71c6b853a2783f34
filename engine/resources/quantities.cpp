#include "engine/resources/quantities.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "engine/base/check.hpp"
#include "engine/resources/value_text.hpp"

namespace meseta {

namespace {

const std::vector<Quantities::Amount> kNoAmounts;

const std::vector<Quantities::Amount>& list_of(const Ref<std::vector<Quantities::Amount>>& others) {
  return others ? *others : kNoAmounts;
}

// Calls `visit(name, amount in a, amount in b)` for each name in either of the two sorted lists. An
// absent amount is passed as 0.
template <class Visit>
void for_each_name(const std::vector<Quantities::Amount>& a,
                   const std::vector<Quantities::Amount>& b, Visit&& visit) {
  auto x = a.begin();
  auto y = b.begin();
  while (x != a.end() || y != b.end()) {
    if (y == b.end() || (x != a.end() && x->name < y->name)) {
      visit(x->name, x->quantity, Quantity{});
      ++x;
    } else if (x == a.end() || y->name < x->name) {
      visit(y->name, Quantity{}, y->quantity);
      ++y;
    } else {
      visit(x->name, x->quantity, y->quantity);
      ++x;
      ++y;
    }
  }
}

}  // namespace

template <class Combine>
void Quantities::combine_others(const Quantities& other, Combine&& combine) {
  if (!others_ && !other.others_) return;
  std::vector<Amount> combined;
  for_each_name(list_of(others_), list_of(other.others_),
                [&](const ResourceName& name, Quantity left, Quantity right) {
                  const Quantity amount = combine(left, right);
                  if (amount > Quantity{}) combined.push_back({name, amount});
                });
  others_ = combined.empty() ? nullptr : make_ref(std::move(combined));
}

Quantity Quantities::get(const ResourceName& name) const {
  if (name.is_known()) return get(name.known());
  for (const Amount& amount : list_of(others_)) {
    if (amount.name == name) return amount.quantity;
  }
  return {};
}

void Quantities::set(const ResourceName& name, Quantity quantity) {
  CHECK(quantity >= Quantity{} && quantity <= kQuantityMax);
  if (name.is_known()) {
    known_[index(name.known())] = quantity;
    return;
  }
  std::vector<Amount> list = list_of(others_);
  const auto at = std::find_if(list.begin(), list.end(),
                               [&](const Amount& amount) { return !(amount.name < name); });
  const bool there = at != list.end() && at->name == name;
  if (quantity == Quantity{}) {
    if (there) list.erase(at);
  } else if (there) {
    at->quantity = quantity;
  } else {
    list.insert(at, {name, quantity});
  }
  others_ = list.empty() ? nullptr : make_ref(std::move(list));
}

void Quantities::add(const ResourceName& name, Quantity quantity) {
  if (!name.is_known()) return set(name, get(name) + quantity);
  add(name.known(), quantity);
  CHECK(get(name.known()) >= Quantity{});
}

void Quantities::subtract(const ResourceName& name, Quantity quantity) {
  if (!name.is_known()) return set(name, get(name).without(quantity));
  Quantity& amount = known_[index(name.known())];
  amount = amount.without(quantity);
  CHECK(amount <= kQuantityMax);
}

void Quantities::add_others(const Quantities& other) {
  combine_others(other, [](Quantity left, Quantity right) {
    CHECK(left + right <= kQuantityMax);
    return left + right;
  });
}

void Quantities::subtract_others(const Quantities& other) {
  combine_others(other, [](Quantity left, Quantity right) { return left.without(right); });
}

bool Quantities::addable(const Quantities& other) const {
  bool fits = true;
  for (std::size_t i = 0; i < kKnownNames; ++i) {
    fits = fits && meseta::addable(known_[i], other.known_[i]);
  }
  for_each_name(list_of(others_), list_of(other.others_),
                [&](const ResourceName&, Quantity left, Quantity right) {
                  fits = fits && meseta::addable(left, right);
                });
  return fits;
}

bool Quantities::contains_others(const Quantities& other) const {
  for (const Amount& amount : list_of(other.others_)) {
    if (get(amount.name) < amount.quantity) return false;
  }
  return true;
}

Quantities Quantities::min(const Quantities& other) const {
  Quantities result = *this;
  for (std::size_t i = 0; i < kKnownNames; ++i) {
    result.known_[i] = std::min(known_[i], other.known_[i]);
  }
  result.combine_others(other, [](Quantity left, Quantity right) { return std::min(left, right); });
  return result;
}

Quantities Quantities::max(const Quantities& other) const {
  Quantities result = *this;
  for (std::size_t i = 0; i < kKnownNames; ++i) {
    result.known_[i] = std::max(known_[i], other.known_[i]);
  }
  result.combine_others(other, [](Quantity left, Quantity right) { return std::max(left, right); });
  return result;
}

std::strong_ordering operator<=>(const Quantities& a, const Quantities& b) {
  if (const auto order = a.known_ <=> b.known_; order != 0) return order;
  return list_of(a.others_) <=> list_of(b.others_);
}

std::string to_string(const Quantities& quantities) {
  std::string text;
  quantities.for_each([&](const ResourceName& name, Quantity quantity) {
    if (!text.empty()) text += ';';
    text += std::string(name.view()) + ":" + to_string(quantity);
  });
  return text;
}

Result<Quantities> parse_quantities(std::string_view text) {
  TextCursor cursor(text);
  if (text.size() > kQuantitiesTextMax) {
    return cursor.refuse_here("the list of quantities is too long (" + std::to_string(text.size()) +
                              " bytes); at most " + std::to_string(kQuantitiesTextMax));
  }
  Quantities quantities;
  do {
    cursor.skip_blanks();
    if (cursor.at_end() || cursor.peek() == ';') continue;
    const std::size_t column = cursor.column();
    const auto name = parse_resource_name(cursor.take_until(":;"));
    if (!name) return at_column(column, name.error());
    if (!cursor.take(':')) return cursor.refuse_here("expected ':' and a number, as in cpus:4");
    cursor.skip_blanks();
    const std::size_t number_column = cursor.column();
    const auto quantity = parse_quantity(cursor.take_until(";"));
    if (!quantity) return at_column(number_column, quantity.error());
    if (quantities.get(*name) > Quantity{}) {
      return TextCursor::refuse_at(
          column, quote_input(name->view()) + " is listed twice; expected each resource only once");
    }
    quantities.set(*name, *quantity);
  } while (cursor.take(';'));
  return quantities;
}

}  // namespace meseta
