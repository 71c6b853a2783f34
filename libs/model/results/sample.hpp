// Sample keeps a random subset of limited size from a long sequence of elements.
//
// Each element is kept with the same probability, so the mean of the sample is close to the mean of
// the sequence. A hash of an element's position decides whether it is kept. When the sample grows
// too large, about half of the kept elements are dropped, and the probability of keeping a later
// element is halved.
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

  // Returns true if the next element would be kept. If not, the caller can call skip() instead of
  // building the element.
  [[nodiscard]] bool takes_next() const { return keeps(seen_); }
  // Returns how many halvings of the sample the next element survives, counted from the creation of
  // the sample.
  [[nodiscard]] std::size_t halvings_of_next() const {
    return static_cast<std::size_t>(std::countr_zero(hash_of(seen_)));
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
  // Returns the kept elements in their original order, each with its position in the sequence.
  [[nodiscard]] const std::vector<std::pair<std::uint64_t, T>>& kept() const { return kept_; }

 private:
  [[nodiscard]] static std::uint64_t hash_of(std::uint64_t position) {
    constexpr Site kSample{"report.sample"};
    return Choices(0).choose(kSample, position, 0);
  }
  [[nodiscard]] bool keeps(std::uint64_t position) const {
    return (hash_of(position) & dropped_bits_) == 0;
  }

  std::size_t elements_max_;
  std::uint64_t seen_ = 0;
  std::uint64_t dropped_bits_ = 0;  // An element is dropped if its hash has any of these bits set.
  std::vector<std::pair<std::uint64_t, T>> kept_;
};

}  // namespace meseta
