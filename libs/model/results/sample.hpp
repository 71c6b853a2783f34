// Sample keeps a limited number of elements of a long sequence, chosen at random.
//
// Each element is kept with the same probability, so the mean of a sample is near that of the
// sequence. The choice is a hash of the element's position. When there are too many, half of them
// are dropped, and so are half of those that follow.
#pragma once

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "engine/base/choices.hpp"

namespace meseta {

template <class T>
class Sample {
 public:
  explicit Sample(std::size_t elements_max) : elements_max_(elements_max) {}

  // Whether the next element will be kept, if it is added.
  [[nodiscard]] bool takes_next() const { return keeps(seen_); }
  // Returns how often the sample can be halved, from its beginning, before it drops the next
  // element.
  [[nodiscard]] std::size_t halvings_of_next() const {
    return static_cast<std::size_t>(std::countr_zero(lot_of(seen_)));
  }
  void skip() { ++seen_; }
  void add(T element) {
    const std::uint64_t position = seen_++;
    if (!keeps(position)) return;
    kept_.emplace_back(position, std::move(element));
    while (kept_.size() > elements_max_) {
      dropped_bits_ = dropped_bits_ << 1U | 1U;
      std::erase_if(kept_, [this](const auto& one) { return !keeps(one.first); });
    }
  }

  [[nodiscard]] std::uint64_t seen() const { return seen_; }
  // With their positions, in order.
  [[nodiscard]] const std::vector<std::pair<std::uint64_t, T>>& kept() const { return kept_; }

 private:
  [[nodiscard]] static std::uint64_t lot_of(std::uint64_t position) {
    constexpr Site kSample{"report.sample"};
    return Choices(0).choose(kSample, position, 0);
  }
  [[nodiscard]] bool keeps(std::uint64_t position) const {
    return (lot_of(position) & dropped_bits_) == 0;
  }

  std::size_t elements_max_;
  std::uint64_t seen_ = 0;
  std::uint64_t dropped_bits_ = 0;  // Elements whose hash has one of these bits are dropped.
  std::vector<std::pair<std::uint64_t, T>> kept_;
};

}  // namespace meseta
