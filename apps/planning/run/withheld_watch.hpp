// WithheldWatch: asks the allocator from time to time why it offers too little for tasks that wait.
//
// A framework sees only what it is offered. That a quota or the largest offer keeps free resources
// from it, the allocator alone knows.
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
  static constexpr std::uint32_t kQuestionsMax = 16;  // At one time.

  // Both must outlive this.
  WithheldWatch(const World& world, Tally& tally) : world_(world), tally_(tally) {}

  void look(const Sight& sight) override;

 private:
  const World& world_;
  Tally& tally_;
  std::uint32_t next_ = 0;  // The framework to begin with.
};

// What the allocator would withhold of free resources from a demand of the framework.
[[nodiscard]] std::optional<Obstacle> withheld(const Allocator& allocator, FrameworkId framework,
                                               const Demand& demand, Time now);

}  // namespace meseta::planning
