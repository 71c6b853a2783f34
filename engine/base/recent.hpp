// Recent is a ring buffer that keeps the latest values.
//
// When it holds `max` values, a new one replaces the oldest.
#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

namespace meseta {

template <class T>
class Recent {
 public:
  // `max` must be the same in each call. It may be 0.
  void add(T value, std::size_t max) {
    if (max == 0) return;
    if (values_.size() < max) {
      values_.push_back(std::move(value));
    } else {
      values_[added_ % max] = std::move(value);
    }
    ++added_;
  }

  // The value that add() replaces after `later` others. Null if there is still room.
  [[nodiscard]] const T* replaced(std::size_t max, std::size_t later = 0) const {
    return values_.size() < max || max == 0 ? nullptr : &values_[(added_ + later) % max];
  }

  [[nodiscard]] std::size_t size() const { return values_.size(); }

  // Returns the values, oldest first.
  [[nodiscard]] std::vector<T> list() const {
    std::vector<T> all;
    all.reserve(size());
    for (std::uint64_t n = added_ - size(); n < added_; ++n) all.push_back(*nth(n));
    return all;
  }

  // For readers that continue while values are added: the count of all values ever added, and the
  // nth of them, counted from 0. Null if it was replaced.
  [[nodiscard]] std::uint64_t added() const { return added_; }
  [[nodiscard]] const T* nth(std::uint64_t n) const {
    return n < added_ && n + size() >= added_ ? &values_[n % size()] : nullptr;
  }

 private:
  std::vector<T> values_;
  std::uint64_t added_ = 0;
};

}  // namespace meseta
