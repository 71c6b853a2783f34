// Bits is a set of small numbers, stored as a bit map, with a count and ordered iteration.
//
// Operations read only the 64-bit words between the lowest and the highest number that was added
// since the set was last cleared. To update the count, they count bits only in the words that
// change. So operations are fast on large sets that differ little.
#pragma once

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

namespace meseta {

class Bits {
 public:
  [[nodiscard]] bool test(std::uint32_t i) const {
    return i / 64 < words_.size() && ((words_[i / 64] >> (i % 64)) & 1U) != 0;
  }
  [[nodiscard]] std::uint32_t count() const { return count_; }
  [[nodiscard]] bool empty() const { return count_ == 0; }

  void set(std::uint32_t i) {
    if (i / 64 < begin_ || i / 64 >= end_) cover(i / 64, i / 64 + 1);
    std::uint64_t& word = words_[i / 64];
    count_ += static_cast<std::uint32_t>(~(word >> (i % 64)) & 1U);
    word |= std::uint64_t{1} << (i % 64);
  }
  void clear(std::uint32_t i) {
    if (empty() || !test(i)) return;
    words_[i / 64] &= ~(std::uint64_t{1} << (i % 64));
    --count_;
  }
  void clear() {
    if (end_ - begin_ > 1) {
      std::fill(words_.begin() + begin_, words_.begin() + end_, 0);
    } else if (!empty()) {
      // A single word is the most common case, and clearing it directly avoids a function call.
      words_[begin_] = 0;
    }
    begin_ = end_ = count_ = 0;
  }

  Bits& operator|=(const Bits& other) {
    if (other.empty()) return *this;
    cover(other.begin_, other.end_);
    for (std::uint32_t w = other.begin_; w < other.end_; ++w) {
      const std::uint64_t come = other.words_[w] & ~words_[w];
      if (come == 0) continue;
      words_[w] |= come;
      count_ += ones(come);
    }
    return *this;
  }
  Bits& operator&=(const Bits& other) {
    for (std::uint32_t w = begin_; w < end_; ++w) take(w, words_[w] & ~other.word(w));
    return *this;
  }
  Bits& operator-=(const Bits& other) {
    const std::uint32_t end = std::min(end_, other.end_);
    for (std::uint32_t w = std::max(begin_, other.begin_); w < end; ++w) {
      take(w, words_[w] & other.words_[w]);
    }
    return *this;
  }
  // Replaces the contents of this set by the numbers that are in `a` but not in `b`.
  void assign_difference(const Bits& a, const Bits& b) {
    *this = a;
    *this -= b;
  }
  [[nodiscard]] bool within(const Bits& other) const {
    for (std::uint32_t w = begin_; w < end_; ++w) {
      if ((words_[w] & ~other.word(w)) != 0) return false;
    }
    return true;
  }

  template <class Wanted>
  [[nodiscard]] std::optional<std::uint32_t> first_where(Wanted&& wanted) const {
    for (std::uint32_t w = begin_; w < end_; ++w) {
      for (std::uint64_t word = words_[w]; word != 0; word &= word - 1) {
        const std::uint32_t i = w * 64 + static_cast<std::uint32_t>(std::countr_zero(word));
        if (wanted(i)) return i;
      }
    }
    return std::nullopt;
  }
  template <class Visit>
  void for_each(Visit&& visit) const {
    for (std::uint32_t w = begin_; w < end_; ++w) {
      for (std::uint64_t word = words_[w]; word != 0; word &= word - 1) {
        visit(w * 64 + static_cast<std::uint32_t>(std::countr_zero(word)));
      }
    }
  }

 private:
  static std::uint32_t ones(std::uint64_t word) {
    return static_cast<std::uint32_t>(std::popcount(word));
  }
  [[nodiscard]] std::uint64_t word(std::uint32_t w) const {
    return w < words_.size() ? words_[w] : 0;
  }
  // Extends the range of words in use so that it includes the words from `begin` up to, but not
  // including, `end`.
  [[gnu::noinline]] void cover(std::uint32_t begin, std::uint32_t end) {
    if (end > words_.size()) words_.resize(end);
    begin_ = begin_ == end_ ? begin : std::min(begin_, begin);
    end_ = std::max(end_, end);
  }
  // Clears the bits `gone` in word `w`. All these bits must be set.
  void take(std::uint32_t w, std::uint64_t gone) {
    if (gone == 0) return;
    words_[w] &= ~gone;
    count_ -= ones(gone);
  }

  std::vector<std::uint64_t> words_;
  // Only the words from `begin_` up to, but not including, `end_` can have bits set. Both fields
  // are 0 if that range is empty.
  std::uint32_t begin_ = 0;
  std::uint32_t end_ = 0;
  std::uint32_t count_ = 0;
};

}  // namespace meseta
