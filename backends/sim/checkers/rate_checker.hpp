// RateChecker is the check that a master serves no more calls of a principal than its rate limit
// allows.
//
// Permits are an interval apart and do not accumulate, so it is enough to compare each served call
// with the one before:
//
//     calls   AB C                  interval = |--------|
//     served  A        B        C
//
// The checker sees a call by its effect: the master forwards an acknowledgement or a kill, launches
// tasks, or answers a reconciliation. It does not see calls without an effect, and may so miss a
// violation. Limits apply on the master's clock, from its election or from when they are durable.
#pragma once

#include <map>
#include <optional>
#include <utility>

#include "backends/sim/checkers/leader_books.hpp"
#include "engine/resources/rate_limits.hpp"

namespace meseta {

class RateChecker final : public Checker {
 public:
  // `limits` apply while the registry has none. `books` must be shown each event first.
  RateChecker(const LeaderBooks& books, RateLimits limits)
      : books_(books), limits_(std::move(limits)), first_(limits_) {}

  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;

 private:
  // The limit of a principal; nothing if it has none.
  struct Limit {
    Text principal;  // Empty: shared by all principals that are not listed.
    Duration interval;
  };
  [[nodiscard]] std::optional<Limit> limit(const Text& principal) const;
  void served(FrameworkId framework, Time local, Time now);

  const LeaderBooks& books_;
  RateLimits limits_;  // The limits in force.
  RateLimits first_;
  std::map<Text, Time> latest_;  // By Limit::principal, on the master's clock.
};

}  // namespace meseta
