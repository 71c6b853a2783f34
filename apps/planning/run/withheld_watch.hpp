// WithheldWatch periodically asks the allocator why it does not offer enough resources for waiting
// tasks.
//
// A framework sees only the offers that it gets. Only the allocator knows whether a quota or
// `max_offer` keeps free resources from the framework.
#pragma once

#include <cstdint>
#include <optional>

#include "backends/sim/checkers/checker.hpp"
#include "backends/sim/world.hpp"
#include "model/workload/demand.hpp"
#include "planning/run/tally.hpp"

namespace meseta::planning {

class WithheldWatch final : public Checker {
 public:
  // The maximum number of queries to the allocator in one call of look().
  static constexpr std::uint32_t kQuestionsMax = 16;

  // `world` and `tally` must outlive this object.
  WithheldWatch(const World& world, Tally& tally) : world_(world), tally_(tally) {}

  void look(const Sight& sight) override;

 private:
  const World& world_;
  Tally& tally_;
  // The framework with which the next call of look() begins, so that frameworks take turns.
  std::uint32_t next_ = 0;
};

// Returns the reason why the allocator would withhold free resources from this demand of the
// framework, or nullopt if it would withhold nothing.
[[nodiscard]] std::optional<Obstacle> withheld(const Allocator& allocator, FrameworkId framework,
                                               const Demand& demand, Time now);

}  // namespace meseta::planning
