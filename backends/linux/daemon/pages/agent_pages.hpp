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
// Objects that the reader may not see are left out. Only /monitor/statistics shows all containers
// to every reader who may get the page.
//
// Sandboxes are listed from the disk, and the usage comes from the kernel.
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
  Time since;  // The start of the agent's process.
};
// The page /state of the agent with this index in its process. It still lacks its sandboxes.
[[nodiscard]] std::shared_ptr<AgentStatePage> begin_agent_state(const Agent& agent,
                                                                std::size_t index,
                                                                const DaemonInfo& info,
                                                                const AgentStateSources& sources);
void write_status_metrics(const AgentStatus& status, MetricWriter& out);

class AgentPages {
 public:
  // All arguments must outlive it.
  AgentPages(const std::vector<std::unique_ptr<Agent>>& agents, const SandboxFiles& files,
             HostLauncher& launcher, const Authorizer& authorizer, const Clock& clock)
      : agents_(agents),
        files_(files),
        launcher_(launcher),
        authorizer_(authorizer),
        clock_(clock),
        since_(clock.now()) {}

  // The returned observer must be attached to the loop before metrics are read. It passes all that
  // it observes on to `next`.
  [[nodiscard]] Observer& observer(Observer& next) { return metrics_.emplace(next); }
  // `node`: of the next agent.
  void add_agent(NodeId node) { nodes_.push_back(node); }

  // The page of the agent with the index `agent`. None if the page is unknown.
  [[nodiscard]] std::optional<AnyPage> get(std::string_view path, std::size_t agent,
                                           const DaemonInfo& info, const Subject& reader,
                                           const ContainerQuery& query = {});

 private:
  [[nodiscard]] DiskPage state(std::size_t agent, const DaemonInfo& info,
                               const Subject& reader) const;
  [[nodiscard]] AnyPage metrics(std::size_t agent, const DaemonInfo& info,
                                MetricFormat format) const;
  // The containers that `viewer` may see, with their status; null: all, without status.
  [[nodiscard]] PendingPage containers(std::size_t agent, const Subject* viewer,
                                       const ContainerQuery& query);

  const std::vector<std::unique_ptr<Agent>>& agents_;
  const SandboxFiles& files_;
  HostLauncher& launcher_;
  std::vector<NodeId> nodes_;  // Of each agent.
  const Authorizer& authorizer_;
  const Clock& clock_;
  Time since_;
  std::optional<AgentMetrics> metrics_;
  std::map<std::size_t, GroupUsage> groups_;  // By agent.
};

}  // namespace meseta
