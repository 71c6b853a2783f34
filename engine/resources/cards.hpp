// Cards is a set of GPU cards with the amount of each, in thousandths of a card.
//
// The scalar resource `gpus` gives only the total amount, and Cards says on which cards that amount
// is. Each card of an agent has 1000 thousandths. A task takes one or more cards, whole or in part.
// An offer has the free part of each card:
//
//     agent   0:1000 1:1000 2:1000          gpus:3
//     task    0:1000 1:250                  gpus:1.25
//     free           1:750  2:1000          gpus:1.75
//
// Each agent numbers its own cards, so never add up the Cards of different agents. Use Quantities
// for sums over agents. Cards 0 to 7 are stored inside the object, and further cards in a separate
// list.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/ref.hpp"
#include "engine/base/result.hpp"
#include "engine/resources/quantity.hpp"

namespace meseta {

class Cards {
 public:
  static constexpr std::uint32_t kCountMax = 1024;  // The maximum number of cards on one agent.
  static constexpr std::uint32_t kMilliMax = 1000;  // The amount of one whole card.

  Cards() = default;

  // Returns the whole cards with the numbers 0 to count - 1. CHECKs that count <= kCountMax.
  static Cards whole(std::uint32_t count);

  // Returns the amount of this card in thousandths, or 0 if the set does not have the card.
  [[nodiscard]] std::uint32_t get(std::uint32_t card) const;
  // Sets the amount of a card. CHECKs that card < kCountMax and milli <= kMilliMax.
  void set(std::uint32_t card, std::uint32_t milli);

  // Sets the amount of a card from external input. Returns an error if the card's number is out of
  // range, if the card is already set, or if the amount is not from 1 to 1000.
  [[nodiscard]] Result<void> take_named(std::uint64_t card, std::uint64_t milli);

  [[nodiscard]] bool empty() const { return low_ == 0 && high_ == 0 && !overflow_; }
  [[nodiscard]] Quantity total() const;
  // Returns the number of cards whose amount is more than 0.
  [[nodiscard]] std::uint32_t count() const;
  // Returns the highest card number in the set plus 1, or 0 if the set is empty.
  [[nodiscard]] std::uint32_t end() const;

  // These functions add, subtract and compare card by card. A sum stops at 65535 thousandths, and a
  // difference at 0.
  void add(const Cards& other) {
    if (other.empty()) return;
    if (empty()) {
      *this = other;
    } else {
      add_nonempty(other);
    }
  }
  void subtract(const Cards& other) {
    if (!other.empty()) subtract_nonempty(other);
  }
  [[nodiscard]] bool contains(const Cards& other) const {
    return other.empty() || *this == other || contains_nonempty(other);
  }

  // Returns a subset with a total of at most `amount`, taken from the lowest card numbers first.
  // The last card may be taken in part.
  [[nodiscard]] Cards first(Quantity amount) const;

  // Chooses from these free cards for a task that wants `amount` without naming cards. The task
  // gets whole free cards for the whole part of `amount`. The remaining fraction comes from the
  // fullest card that still has enough free, so that other cards stay whole. A tie goes to the
  // lowest card number. Returns an error if not enough cards are free.
  [[nodiscard]] Result<Cards> pick(Quantity amount) const;

  // Chooses `count` cards and returns `milli` thousandths of each. It prefers the cards with the
  // smallest amount that is still enough, and then the lowest numbers. Returns no value if fewer
  // than `count` cards have enough.
  [[nodiscard]] std::optional<Cards> tightest(std::uint32_t count, std::uint32_t milli) const;

  // Returns an error if a card has more than 1000 thousandths.
  [[nodiscard]] Result<void> validate() const;

  friend bool operator==(const Cards& a, const Cards& b) {
    return a.low_ == b.low_ && a.high_ == b.high_ && a.overflow_ == b.overflow_;
  }
  friend std::strong_ordering operator<=>(const Cards& a, const Cards& b);

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("low", self.low_);
    v("high", self.high_);
    v("more", self.overflow_);
  }

 private:
  using Overflow = std::vector<std::uint16_t>;

  void add_nonempty(const Cards& other);
  void subtract_nonempty(const Cards& other);
  [[nodiscard]] bool contains_nonempty(const Cards& other) const;
  void put(std::uint32_t card, std::uint32_t milli);
  void set_overflow(Overflow more);

  // `low_` holds the amounts of cards 0 to 3, and `high_` those of cards 4 to 7. Each card takes 16
  // bits, and the lowest card number is in the lowest bits.
  std::uint64_t low_ = 0;
  std::uint64_t high_ = 0;

  // The amounts of the cards from number 8 on, without trailing zeros. Null if there are none.
  Ref<Overflow> overflow_;
};

// Formats the cards as text, such as `{0:1000, 1:250}`, or `{}` for an empty set.
[[nodiscard]] std::string to_string(const Cards& cards);

// Parses cards such as `{0:1000, 1:250}`. Returns an error for a card that is listed twice, a
// number that is out of range, or an amount of 0. An error message begins with `column N: `, where
// the first column is 1.
[[nodiscard]] Result<Cards> parse_cards(std::string_view text);

}  // namespace meseta
