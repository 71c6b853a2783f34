// OperationCounters are the operations on resources that a master has seen, by their state.
//
// An operation counts as pending until its agent has answered, and then in the state of its result.
// If its agent is removed before the result is acknowledged, it counts in the agent's state, too.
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
  // The master has handled this event.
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

  std::map<Uuid, Open> open_;  // Those in the master's table.
  std::size_t listed_ = 0;     // The size of that table before the present event.
  std::array<std::uint64_t, static_cast<std::size_t>(OperationState::Unknown) + 1> ends_{};
};

}  // namespace meseta
