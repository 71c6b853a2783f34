// LocalAgents are the agents of a daemon, with the launcher of their tasks and the endpoint of
// their executors.
//
// Each agent has a folder `agents/N` in the daemon's work folder: its checkpoint, the key of its
// executors' tokens, its sandboxes and its volumes.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "backends/linux/containers/common/container_steps.hpp"
#include "backends/linux/containers/launcher/host_launcher.hpp"
#include "backends/linux/containers/launcher/sandbox_gc.hpp"
#include "backends/linux/daemon/endpoints/executor_endpoint.hpp"
#include "backends/linux/daemon/pages/daemon_info.hpp"
#include "backends/linux/daemon/process/agent_health.hpp"
#include "backends/linux/daemon/process/agent_transport.hpp"
#include "backends/linux/daemon/process/daemon_options.hpp"
#include "backends/linux/daemon/process/daemon_services.hpp"

namespace meseta {

class ExecutorReceiver;
class UseReporter;

class LocalAgents {
 public:
  // `services` and `options` must outlive it. `observe` is called with each step of a container.
  LocalAgents(const DaemonServices& services, const DaemonOptions& options,
              const Containerizers::Factory& containerizers,
              std::function<void(const ContainerEvent&)> observe);
  // Ends the tasks without checkpointing.
  ~LocalAgents();
  LocalAgents(const LocalAgents&) = delete;
  LocalAgents& operator=(const LocalAgents&) = delete;

  // Adds the next agent. Returns its folder.
  [[nodiscard]] Result<std::string> add(const DaemonInfo& info);

  [[nodiscard]] HostLauncher& launcher() { return *launcher_; }
  // Of the whole process.
  [[nodiscard]] Transport& transport() { return transport_; }
  [[nodiscard]] const TaskChanges& task_changes() const { return transport_.changes(); }
  // The N of its `slave(N)`. 1 if the agent is in another process, where it is alone.
  [[nodiscard]] std::uint32_t number_of(AgentId agent) const;
  [[nodiscard]] ExecutorEndpoint& executors() { return executors_; }
  [[nodiscard]] const std::vector<std::unique_ptr<Agent>>& agents() const { return agents_; }
  [[nodiscard]] const std::vector<NodeId>& nodes() const { return nodes_; }
  [[nodiscard]] AgentStatus status() const;
  [[nodiscard]] LocalVolumes* volumes() { return volumes_.get(); }

 private:
  [[nodiscard]] Result<Ref<AgentInfo>> agent_info(std::size_t index, const DaemonInfo& info) const;
  // For the latest agent.
  [[nodiscard]] Result<void> receive_v0(const std::string& pid, const std::string& folder);
  [[nodiscard]] Result<void> start_measuring(Agent& agent, NodeId node, const std::string& folder);
  // Counts each step of a container, and passes it on to `next`.
  [[nodiscard]] ContainerObserver counting(ContainerObserver next);
  void count(const SandboxGc::Run& run);
  void measure_caches();

  DaemonServices services_;
  const DaemonOptions& options_;
  AgentStatus status_;
  std::set<std::string> caches_;  // The folders of the fetcher cache. Agents can share one.
  std::unique_ptr<HostLauncher> launcher_;
  AgentTransport transport_;
  SandboxGc sandbox_gc_;
  std::string removal_failure_;  // Kept so that the same failure is logged once.
  AgentHealth health_;
  ExecutorEndpoint executors_;
  std::vector<std::unique_ptr<Agent>> agents_;
  std::vector<NodeId> nodes_;
  std::vector<std::unique_ptr<ExecutorReceiver>> v0_executors_;
  std::deque<Oversubscription> oversubscriptions_;
  std::vector<std::unique_ptr<UseReporter>> use_reporters_;
  std::shared_ptr<LocalVolumes> volumes_;
};

}  // namespace meseta
