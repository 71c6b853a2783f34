// This file implements Packing and RoomCounter, which wrap Arrangement and CopyCounter for use
// through the installed headers.
#include "planning/questions/packing.hpp"

#include "planning/moves/copy_counter.hpp"
#include "planning/moves/moves.hpp"

namespace meseta::planning {

Packing::Packing(const ClusterState& state) : cluster_(std::make_unique<Arrangement>(state)) {
  for (std::uint32_t task = 0; task < state.tasks.size(); ++task) {
    if (state.tasks[task].agent == kNowhere) unplaced_.push_back(task);
  }
}

Packing::Packing(const Packing& other) : Packing(other.cluster_->state()) {
  if (other.latest_) remove(other.latest_->first, other.latest_->second);
}

Packing::~Packing() = default;

Packing::Moves Packing::remove(std::span<const std::uint32_t> agents, std::uint64_t tolerated) {
  cluster_->roll_back(0);
  const planning::Moves outcome =
      lose(*cluster_, agents,
           {.explain = !cluster_->has_rules(), .unplaced_max = tolerated, .gone = true}, unplaced_);
  latest_ = {{agents.begin(), agents.end()}, tolerated};
  changed_ = cluster_->changed_since(0);
  Moves moves{.unplaced = outcome.unplaced};
  moves.all.reserve(outcome.all.size());
  for (const planning::Move& move : outcome.all) {
    const bool unexplained = move.to == kNowhere && move.why.empty();
    moves.all.push_back({move.task, move.to, unexplained ? "no-agent" : move.why});
  }
  return moves;
}

bool Packing::open(std::uint32_t agent) const { return cluster_->is_open(agent); }
const Resources& Packing::free(std::uint32_t agent) const { return cluster_->free(agent); }
const QuotaBooks& Packing::books() const { return cluster_->quota_ledger(); }
const Limits& Packing::max_offer() const { return cluster_->max_offer(); }

RoomCounter::RoomCounter(const ClusterState& /*state*/, const Packing& packing, std::uint32_t shape)
    : counter_(std::make_shared<CopyCounter>(*packing.cluster_, shape, false)) {}

FitCount RoomCounter::room() const { return counter_->count_fitting(); }

}  // namespace meseta::planning
