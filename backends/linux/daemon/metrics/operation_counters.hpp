// OperationCounters counts the operations on resources that a master has seen, by their state.
//
// An operation counts as pending until its agent has answered, and then under the state of its
// result. If the agent is removed before the result is acknowledged, the operation is also counted
// as unreachable or as gone by operator, depending on the agent's state.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <span>

#include "backends/linux/daemon/metrics/common_metrics.hpp"
#include "engine/master/master.hpp"

namespace meseta {

class OperationCounters {
 public:
  // Updates the counts after the master has handled `event` and requested the actions in `wants`.
  void count(const Master& master, const Event& event, std::span<const Want> wants);
  void write(MetricWriter& out) const;

 private:
  struct Open {
    AgentId agent;
    bool pending = true;
  };

  void count_result(const OperationStatus& status);
  void count_removed(const Master& master);
  void add(OperationState state) { ++ends_[static_cast<std::size_t>(state)]; }

  std::map<Uuid, Open> open_;  // The operations that are currently in the master's operation table.
  std::size_t listed_ = 0;     // The size of the master's operation table before the current event.
  std::array<std::uint64_t, static_cast<std::size_t>(OperationState::Unknown) + 1> ends_{};
};

}  // namespace meseta
