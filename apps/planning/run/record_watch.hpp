// RecordWatch observes a simulated cluster and reports what happens to a RunRecorder.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "backends/sim/checkers/checker.hpp"
#include "backends/sim/world.hpp"
#include "model/results/card_book.hpp"
#include "planning/report/run_recorder.hpp"
#include "planning/run/victim_watch.hpp"

namespace meseta::planning {

class RecordWatch final : public Checker {
 public:
  // Must be constructed at the start of the run. All arguments must outlive this object. `cards` is
  // null if the cluster has no GPU cards, and `victims` is null if preemption is disabled.
  RecordWatch(RunRecorder& recorder, const World& world, const Census& census,
              const CardBook* cards, const VictimWatch* victims);

  // Must be called after each event, with the actions that the event caused.
  void see(const Handled& what, std::span<const Want> wants);

  void launched(const Run& run, Time now) override;
  void ended(const Run& run, TaskState state, Time now) override;
  void gone(const Run& run, Time now) override;

 private:
  [[nodiscard]] std::uint32_t agent_of(const Run& run) const { return run.place.value - masters_; }
  void count_agents(Time now);

  RunRecorder& recorder_;
  const World& world_;
  const Census& census_;
  const CardBook* cards_;
  const VictimWatch* victims_;
  std::uint32_t masters_;
  std::uint32_t agents_up_;
  Time counted_;
  Time ended_at_ = kTimeMax;
  // The times at which a fault begins or heals, in ascending order.
  std::vector<Time> fault_times_;
};

}  // namespace meseta::planning
