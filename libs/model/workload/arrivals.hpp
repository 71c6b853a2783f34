// Arrivals is when the tasks of a batch are submitted. ArrivalTimes draws the times.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/base/choices.hpp"
#include "engine/base/time.hpp"

namespace meseta {

// Times count from the start of the batch.
struct Arrivals {
  enum class Kind : std::uint8_t {
    AtOnce,   // All at the start.
    Every,    // The first at the start, then one in each `interval`.
    Poisson,  // At random, `interval` apart on average.
    Within,   // Each at a random time in [0, interval).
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

// The times, in order.
class ArrivalTimes {
 public:
  ArrivalTimes(const Arrivals& arrivals, std::uint32_t count, const Choices& choices,
               std::uint64_t entity);

  [[nodiscard]] bool done() const { return given_ == count_; }
  // The next time. Only if not done().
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
  std::vector<Duration> drawn_;  // For Within: the remaining times, the next one last.
};

}  // namespace meseta
