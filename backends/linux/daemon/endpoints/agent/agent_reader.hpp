// AgentReader is a client of an agent's calls GET_*. What its ACLs deny is left out.
#pragma once

#include <vector>

#include "api/agent_response.hpp"
#include "backends/linux/containers/launcher/named_containers.hpp"
#include "backends/linux/daemon/pages/daemon_info.hpp"
#include "engine/authorizer/authorizer.hpp"

namespace meseta {

class AgentReader {
 public:
  // The references must outlive it.
  AgentReader(Subject subject, const Authorizer& authorizer, const Agent& agent)
      : subject_(std::move(subject)), authorizer_(authorizer), agent_(agent) {}

  // `node`: of the agent.
  [[nodiscard]] api::AgentContents contents(NodeId node, const DaemonInfo& info) const;

  // Containers that are still to be measured.
  struct Listing {
    std::vector<RunTask> runs;
    std::vector<api::ContainerEntry> entries;  // One for each run, and then the nested containers.

    // `measured`: of each run. Any thread may call it.
    [[nodiscard]] std::vector<api::ContainerEntry> with(
        const HostLauncher::RunningContainers& measured, Time now) const;
  };
  // `node`: of the agent.
  [[nodiscard]] Listing containers(const api::AgentCall& call, NodeId node,
                                   const HostLauncher& launcher,
                                   const NamedContainers& named) const;

 private:
  [[nodiscard]] bool sees(Action action, const Text& value) const {
    return authorizer_.permits(subject_, action, {value, {}});
  }
  [[nodiscard]] Resources visible(const Resources& resources) const;
  // Adds the framework and the executor of the task. Returns its user; none: the framework is
  // hidden.
  std::optional<Text> add_executor(FrameworkId framework, const Ref<TaskInfo>& task, bool completed,
                                   api::AgentContents& to) const;

  Subject subject_;
  const Authorizer& authorizer_;
  const Agent& agent_;
};

}  // namespace meseta
