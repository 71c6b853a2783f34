// AgentMetrics are the metrics of the agents in a process.
//
// Gauges are read directly from an agent. Counters are computed by observing the events that the
// agent handles. Each command task counts as an executor, because it has a container of its own.
#pragma once

#include <cstdint>
#include <span>

#include "backends/linux/daemon/metrics/common_metrics.hpp"
#include "engine/agent/agent.hpp"
#include "engine/base/lookup.hpp"
#include "engine/loop/dispatcher.hpp"

namespace meseta {

class AgentMetrics final : public Observer {
 public:
  // Every observed event is also passed on to `next`.
  explicit AgentMetrics(Observer& next) : next_(next) {}

  void handled(const Handled& what, std::span<const Want> wants) override;

  void write(const Agent& agent, NodeId node, Duration uptime, MetricWriter& out) const;

 private:
  struct Counts {
    std::uint64_t executors_ended = 0;
    std::uint64_t executors_preempted = 0;
    std::uint64_t launch_errors = 0;
    std::uint64_t recovery_errors = 0;
    std::uint64_t updates = 0;
    MessageOutcomes framework_messages;

    void count(const Event& event, std::span<const Want> wants);
  };

  Observer& next_;
  Lookup<NodeId, Counts> agents_;
};

}  // namespace meseta
