// Cards is a set of GPU cards with the amount of each, in thousandths of a card.
//
// The scalar `gpus` is the sum, the cards tell which ones. Each card of an agent has 1000. A task
// takes one or more cards, whole or in part. An offer has the free part of each card:
//
//     agent   0:1000 1:1000 2:1000          gpus:3
//     task    0:1000 1:250                  gpus:1.25
//     free           1:750  2:1000          gpus:1.75
//
// Each agent numbers its own cards, so never add up cards of different agents. Use Quantities for
// that. Cards 0 to 7 are stored in the object, others in a list.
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
  static constexpr std::uint32_t kCountMax = 1024;  // The most cards of one agent.
  static constexpr std::uint32_t kMilliMax = 1000;  // A whole card.

  Cards() = default;

  // Cards 0 to count - 1, each whole. CHECKs count <= kCountMax.
  static Cards whole(std::uint32_t count);

  // The thousandths of a card. 0 for unknown cards.
  [[nodiscard]] std::uint32_t get(std::uint32_t card) const;
  // CHECKs card < kCountMax and milli <= kMilliMax.
  void set(std::uint32_t card, std::uint32_t milli);

  // The same for external input. Refuses a card out of range, a card that is already set, and
  // amounts other than 1 to 1000.
  [[nodiscard]] Result<void> take_named(std::uint64_t card, std::uint64_t milli);

  [[nodiscard]] bool empty() const { return low_ == 0 && high_ == 0 && !more_; }
  [[nodiscard]] Quantity total() const;
  [[nodiscard]] std::uint32_t count() const;  // The number of cards with more than 0.
  [[nodiscard]] std::uint32_t end() const;    // The last such card plus 1, or 0 if empty.

  // These work on each card. Sums saturate at 65535 thousandths, differences at 0.
  void add(const Cards& other) {
    if (other.empty()) return;
    if (empty()) {
      *this = other;
    } else {
      add_some(other);
    }
  }
  void subtract(const Cards& other) {
    if (!other.empty()) subtract_some(other);
  }
  [[nodiscard]] bool contains(const Cards& other) const {
    return other.empty() || *this == other || contains_some(other);
  }

  // At most `amount` of these cards, from the lowest number up. The last can be a part of a card.
  [[nodiscard]] Cards first(Quantity amount) const;

  // Chooses cards for a task that wants `amount` without naming cards: whole free cards, and for
  // the rest the most used card with enough room, so that other cards stay whole. Ties go to the
  // lowest number. Refused if there are not enough.
  [[nodiscard]] Result<Cards> pick(Quantity amount) const;

  // `milli` thousandths of each of `count` cards: those with the least that is enough, then those
  // with the lowest number. No value if there are not enough cards.
  [[nodiscard]] std::optional<Cards> tightest(std::uint32_t count, std::uint32_t milli) const;

  // Refuses a card with more than 1000 thousandths.
  [[nodiscard]] Result<void> validate() const;

  friend bool operator==(const Cards& a, const Cards& b) {
    return a.low_ == b.low_ && a.high_ == b.high_ && a.more_ == b.more_;
  }
  friend std::strong_ordering operator<=>(const Cards& a, const Cards& b);

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("low", self.low_);
    v("high", self.high_);
    v("more", self.more_);
  }

 private:
  using More = std::vector<std::uint16_t>;

  void add_some(const Cards& other);
  void subtract_some(const Cards& other);
  [[nodiscard]] bool contains_some(const Cards& other) const;
  void put(std::uint32_t card, std::uint32_t milli);
  void set_more(More more);

  // Four cards with 16 bits each. Card 0 (or 4) has the lowest bits.
  std::uint64_t low_ = 0;
  std::uint64_t high_ = 0;

  // The cards from 8 on, without trailing zeros. Null if there are none.
  Ref<More> more_;
};

// Text such as `{0:1000, 1:250}`, or `{}` for none.
[[nodiscard]] std::string to_string(const Cards& cards);

// Reads this form. Refuses a card that is listed twice, numbers out of range, and 0 thousandths.
// Errors begin with `column N: `, counted from 1.
[[nodiscard]] Result<Cards> parse_cards(std::string_view text);

}  // namespace meseta
