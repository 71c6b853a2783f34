// LocalAgents owns the agents of a daemon, the launcher of their tasks, and the endpoint that their
// executors call.
//
// Each agent has a folder `agents/N` in the daemon's work folder. It holds the agent's checkpoint,
// the key for its executors' tokens, its sandboxes and its volumes.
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
  // `services` and `options` must outlive this object. `observe` is called for each step in
  // creating or destroying a container.
  LocalAgents(const DaemonServices& services, const DaemonOptions& options,
              const Containerizers::Factory& containerizers,
              std::function<void(const ContainerEvent&)> observe);
  // Kills the tasks that do not use checkpointing.
  ~LocalAgents();
  LocalAgents(const LocalAgents&) = delete;
  LocalAgents& operator=(const LocalAgents&) = delete;

  // Creates the next agent, and returns the path of its folder.
  [[nodiscard]] Result<std::string> add(const DaemonInfo& info);

  [[nodiscard]] HostLauncher& launcher() { return *launcher_; }
  // Returns the transport for all components of the process, not only for the agents.
  [[nodiscard]] Transport& transport() { return transport_; }
  [[nodiscard]] const TaskChanges& task_changes() const { return transport_.changes(); }
  // Returns the N in the agent's v0 process id `slave(N)`. Returns 1 for an agent in another
  // process, because such an agent is the only one in its process.
  [[nodiscard]] std::uint32_t number_of(AgentId agent) const;
  [[nodiscard]] ExecutorEndpoint& executors() { return executors_; }
  [[nodiscard]] const std::vector<std::unique_ptr<Agent>>& agents() const { return agents_; }
  [[nodiscard]] const std::vector<NodeId>& nodes() const { return nodes_; }
  [[nodiscard]] AgentStatus status() const;
  [[nodiscard]] LocalVolumes* volumes() { return volumes_.get(); }

 private:
  [[nodiscard]] Result<Ref<AgentInfo>> agent_info(std::size_t index, const DaemonInfo& info) const;
  // Starts to receive v0 messages for the most recently added agent, if the v0 protocol is on.
  [[nodiscard]] Result<void> receive_v0(const std::string& pid, const std::string& folder);
  [[nodiscard]] Result<void> start_measuring(Agent& agent, NodeId node, const std::string& folder);
  // Returns an observer that counts container steps in `status_`, and passes each step on to
  // `next`.
  [[nodiscard]] ContainerObserver counting_observer(ContainerObserver next);
  void count(const SandboxGc::Run& run);
  void measure_caches();

  DaemonServices services_;
  const DaemonOptions& options_;
  AgentStatus status_;
  // The folders of the fetcher caches. Several agents can share a folder.
  std::set<std::string> caches_;
  std::unique_ptr<HostLauncher> launcher_;
  AgentTransport transport_;
  SandboxGc sandbox_gc_;
  // The latest error in removing a sandbox. It is kept so that a repeated error is logged once.
  std::string removal_failure_;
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
