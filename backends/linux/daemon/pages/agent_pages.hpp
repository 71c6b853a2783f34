// AgentPages are the pages of the agents in a process, as JSON.
//
//     /state                  the agent, its executors and their tasks; see agent_state_page.hpp
//     /metrics/snapshot       counters and gauges, with the names of Mesos
//     /metrics                the same for Prometheus
//     /readyz                 whether the agent is registered
//     /monitor/statistics     the resource usage of its containers
//     /containers             the same, with the process of each container
//     /volumes                its persistent volumes, and data that belong to none
//
// Objects that the reader may not see are left out. The exception is /monitor/statistics, which
// shows all containers to every reader who may get that page.
//
// The list of sandboxes is read from the disk, and the resource usage is read from the kernel.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "backends/linux/containers/launcher/host_launcher.hpp"
#include "backends/linux/daemon/metrics/agent_metrics.hpp"
#include "backends/linux/daemon/pages/container_page.hpp"
#include "backends/linux/daemon/pages/daemon_info.hpp"
#include "backends/linux/daemon/pages/disk_page.hpp"
#include "backends/linux/daemon/pages/group_usage.hpp"
#include "backends/linux/daemon/pages/sandbox_files.hpp"
#include "engine/agent/agent.hpp"
#include "engine/authorizer/authorizer.hpp"
#include "engine/ports/clock.hpp"

namespace meseta {

class AgentStatePage;

struct AgentStateSources {
  const Authorizer& authorizer;
  const Subject& reader;
  NodeId node;
  const Clock& clock;
  Time since;  // The time at which the agent's process started.
};
// Begins the page /state for `agent`, which has the given index among the agents of its process.
// The caller must still give the page its sandboxes.
[[nodiscard]] std::shared_ptr<AgentStatePage> begin_agent_state(const Agent& agent,
                                                                std::size_t index,
                                                                const DaemonInfo& info,
                                                                const AgentStateSources& sources);
void write_status_metrics(const AgentStatus& status, MetricWriter& out);

class AgentPages {
 public:
  // All arguments must outlive this object.
  AgentPages(const std::vector<std::unique_ptr<Agent>>& agents, const SandboxFiles& files,
             HostLauncher& launcher, const Authorizer& authorizer, const Clock& clock)
      : agents_(agents),
        files_(files),
        launcher_(launcher),
        authorizer_(authorizer),
        clock_(clock),
        since_(clock.now()) {}

  // Returns the observer that counts the agents' metrics. It must be attached to the event loop
  // before metrics are read. It passes every observed event on to `next`.
  [[nodiscard]] Observer& observer(Observer& next) { return metrics_.emplace(next); }
  // Registers the event loop node of the next agent. Call it for each agent, in the order of their
  // indexes.
  void add_agent(NodeId node) { nodes_.push_back(node); }

  // Returns the page at `path` for the agent with the index `agent`, or nullopt if there is no such
  // page or agent.
  [[nodiscard]] std::optional<AnyPage> get(std::string_view path, std::size_t agent,
                                           const DaemonInfo& info, const Subject& reader,
                                           const ContainerQuery& query = {});

 private:
  [[nodiscard]] DiskPage state(std::size_t agent, const DaemonInfo& info,
                               const Subject& reader) const;
  [[nodiscard]] AnyPage metrics(std::size_t agent, const DaemonInfo& info,
                                MetricFormat format) const;
  // Returns the page that lists the containers that `viewer` may see, each with its status. If
  // `viewer` is null, the page lists all containers, without their status.
  [[nodiscard]] PendingPage containers(std::size_t agent, const Subject* viewer,
                                       const ContainerQuery& query);

  const std::vector<std::unique_ptr<Agent>>& agents_;
  const SandboxFiles& files_;
  HostLauncher& launcher_;
  std::vector<NodeId> nodes_;  // The event loop node of each agent, in the order of `agents_`.
  const Authorizer& authorizer_;
  const Clock& clock_;
  Time since_;
  std::optional<AgentMetrics> metrics_;
  // The usage of each agent's task groups, keyed by the agent's index.
  std::map<std::size_t, GroupUsage> groups_;
};

}  // namespace meseta
