// Recent is a ring buffer that keeps the latest values.
//
// When the buffer holds `max` values, each new value replaces the oldest value.
#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

namespace meseta {

template <class T>
class Recent {
 public:
  // Adds a value. `max` is the capacity of the buffer and must be the same in each call. If `max`
  // is 0, nothing is stored.
  void add(T value, std::size_t max) {
    if (max == 0) return;
    if (values_.size() < max) {
      values_.push_back(std::move(value));
    } else {
      values_[added_ % max] = std::move(value);
    }
    ++added_;
  }

  // Returns the value that add() will overwrite after `later` other calls of add(). Returns null if
  // the buffer is not full yet.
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

  // added() returns the number of values ever added. nth() returns the value with the sequence
  // number `n`, counted from 0, or null if the buffer does not hold that value. With these, a
  // reader can keep its position while more values are added.
  [[nodiscard]] std::uint64_t added() const { return added_; }
  [[nodiscard]] const T* nth(std::uint64_t n) const {
    return n < added_ && n + size() >= added_ ? &values_[n % size()] : nullptr;
  }

 private:
  std::vector<T> values_;
  std::uint64_t added_ = 0;
};

}  // namespace meseta
