// AgentApi is the operator API of the agents in a process: POST /slave(N)/api/v1.
//
// Without the prefix it is that of the first agent. If the process has a master too, the master
// gets all calls there that it can understand.
#pragma once

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/daemon/endpoints/agent/container_calls.hpp"
#include "backends/linux/daemon/endpoints/daemon_calls.hpp"
#include "backends/linux/io/net/http_server.hpp"
#include "backends/linux/io/net/security.hpp"

namespace meseta {

class AgentApi {
 public:
  // The references must outlive it.
  struct Options {
    Reactor& reactor;
    EventLog& log;
    HostLauncher& launcher;
    const ExecutorEndpoint& executors;
    const Authorizer& authorizer;
    DaemonCalls& daemon_calls;
    const DaemonInfo& info;
    const Security& security;
    const Acls* master_acls;  // See ContainerAccess.
    bool has_master = false;
  };
  explicit AgentApi(const Options& options);

  // Adds the next agent, whose folder is `work`.
  void add(NodeId node, const Agent& agent, const std::string& work);

  // None: that is up to the master.
  [[nodiscard]] std::optional<HttpServer::Admission> admission(const HttpRequest& head) const;
  // False: the request is for the master.
  [[nodiscard]] bool handle(const HttpRequest& request,
                            const std::shared_ptr<HttpExchange>& exchange);

 private:
  using Member = std::pair<NodeId, const Agent*>;

  // Null: there is no such agent.
  [[nodiscard]] const Member* agent_of(const HttpRequest& request) const;
  [[nodiscard]] bool only_for_agents(const HttpRequest& head) const;
  void serve(const HttpRequest& request, const std::shared_ptr<HttpExchange>& exchange);
  void show(const api::AgentCall& call, const HttpRequest& request, api::Encoding encoding,
            const std::shared_ptr<HttpExchange>& exchange);

  Options options_;
  std::vector<Member> agents_;
  NamedContainers containers_;
  ContainerCalls container_calls_;
};

}  // namespace meseta
