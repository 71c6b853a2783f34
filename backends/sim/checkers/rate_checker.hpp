// RateChecker checks that a master serves no more calls of a principal than the principal's rate
// limit allows.
//
// A rate limit allows one call per interval, and unused intervals do not accumulate. So it is
// enough to compare the time of each served call with that of the previous call:
//
//     calls   AB C                  interval = |--------|
//     served  A        B        C
//
// The checker detects a served call by its effect: the master forwards an acknowledgement or a
// kill, launches tasks, or answers a reconciliation. Calls without such an effect are not seen, so
// the checker can miss a violation. Intervals are measured on the master's clock. Limits apply from
// the master's election, and changed limits apply from the moment they are durable.
#pragma once

#include <map>
#include <optional>
#include <utility>

#include "backends/sim/checkers/leader_books.hpp"
#include "engine/resources/rate_limits.hpp"

namespace meseta {

class RateChecker final : public Checker {
 public:
  // `limits` apply as long as the registry has none. `books` must see each event before this
  // checker does.
  RateChecker(const LeaderBooks& books, RateLimits limits)
      : ledger_(books), limits_(std::move(limits)), initial_limits_(limits_) {}

  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;

 private:
  // The rate limit that applies to a principal.
  struct Limit {
    Text principal;  // Empty for the default limit, which all unlisted principals share.
    Duration interval;
  };
  [[nodiscard]] std::optional<Limit> limit(const Text& principal) const;
  void served(FrameworkId framework, Time local, Time now);

  const LeaderBooks& ledger_;
  RateLimits limits_;  // The limits in force.
  RateLimits initial_limits_;
  // The time of the last served call on the master's clock, keyed by Limit::principal.
  std::map<Text, Time> latest_;
};

}  // namespace meseta
