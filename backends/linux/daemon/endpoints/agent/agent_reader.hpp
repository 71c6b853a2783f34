// AgentReader collects the data for an agent's GET_* calls on behalf of one client. It leaves out
// whatever the ACLs do not allow that client to see.
#pragma once

#include <vector>

#include "api/agent_response.hpp"
#include "backends/linux/containers/launcher/named_containers.hpp"
#include "backends/linux/daemon/pages/daemon_info.hpp"
#include "engine/authorizer/authorizer.hpp"

namespace meseta {

class AgentReader {
 public:
  // `authorizer` and `agent` must outlive this object.
  AgentReader(Subject subject, const Authorizer& authorizer, const Agent& agent)
      : subject_(std::move(subject)), authorizer_(authorizer), agent_(agent) {}

  // Returns the part of the agent's state that the client may see. `node` is the agent's node in
  // the event loop.
  [[nodiscard]] api::AgentContents contents(NodeId node, const DaemonInfo& info) const;

  // A list of containers whose resource usage has not been measured yet.
  struct Listing {
    std::vector<RunTask> runs;
    // One entry for each element of `runs`, in the same order, followed by the entries of nested
    // containers.
    std::vector<api::ContainerEntry> entries;

    // Returns the entries with their process ids and usage filled in, without the containers that
    // are not running. `measured` has one element for each element of `runs`. Any thread may call
    // this function.
    [[nodiscard]] std::vector<api::ContainerEntry> with_usage(
        const HostLauncher::RunningContainers& measured, Time now) const;
  };
  // Returns the containers that the call asks for and the client may see. `node` is the agent's
  // node in the event loop.
  [[nodiscard]] Listing containers(const api::AgentCall& call, NodeId node,
                                   const HostLauncher& launcher,
                                   const NamedContainers& named) const;

 private:
  [[nodiscard]] bool can_see(Action action, const Text& value) const {
    return authorizer_.permits(subject_, action, {value, {}});
  }
  [[nodiscard]] Resources visible(const Resources& resources) const;
  // Adds the task's framework and executor to `to`, as far as the client may see them. Returns the
  // user that the task runs as, or nullopt if the client may not see the framework.
  std::optional<Text> add_executor(FrameworkId framework, const Ref<TaskInfo>& task, bool completed,
                                   api::AgentContents& to) const;

  Subject subject_;
  const Authorizer& authorizer_;
  const Agent& agent_;
};

}  // namespace meseta
