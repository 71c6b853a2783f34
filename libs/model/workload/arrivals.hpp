// Arrivals describes when the tasks of a batch are submitted. ArrivalTimes generates the actual
// times.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/base/choices.hpp"
#include "engine/base/time.hpp"

namespace meseta {

// The arrival pattern of a batch's tasks. All times are measured from the start of the batch.
struct Arrivals {
  enum class Kind : std::uint8_t {
    AtOnce,   // All tasks arrive at the start.
    Every,    // The first task arrives at the start, then one task every `interval`.
    Poisson,  // Tasks arrive at random, on average `interval` apart.
    Within,   // Each task arrives at a random time in [0, interval).
  };

  Kind kind = Kind::AtOnce;
  Duration interval;

  friend bool operator==(const Arrivals&, const Arrivals&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("kind", self.kind);
    v("interval", self.interval);
  }
};

// ArrivalTimes generates the arrival times of `count` tasks, in increasing order.
class ArrivalTimes {
 public:
  ArrivalTimes(const Arrivals& arrivals, std::uint32_t count, const Choices& choices,
               std::uint64_t entity);

  [[nodiscard]] bool done() const { return given_ == count_; }
  // Returns the next arrival time. Must not be called if done() is true.
  [[nodiscard]] Duration peek() const { return next_; }
  void pop();

 private:
  [[nodiscard]] Duration after(Duration last) const;

  Arrivals arrivals_;
  std::uint32_t count_;
  Choices choices_;
  std::uint64_t entity_;
  std::uint32_t given_ = 0;
  Duration next_;
  // For Kind::Within, the remaining times in decreasing order, so that the next time is at the
  // back.
  std::vector<Duration> drawn_;
};

}  // namespace meseta
