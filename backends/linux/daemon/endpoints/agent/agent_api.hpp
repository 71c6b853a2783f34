// AgentApi is the operator API of the agents in a process: POST /slave(N)/api/v1.
//
// A request without the `/slave(N)` prefix goes to the first agent. If the process also runs a
// master, such a request goes to the master instead, unless it has a call that only agents support.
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
  // Everything that these options reference must outlive the AgentApi.
  struct Options {
    Reactor& reactor;
    EventLog& log;
    HostLauncher& launcher;
    const ExecutorEndpoint& executors;
    const Authorizer& authorizer;
    DaemonCalls& daemon_calls;
    const DaemonInfo& info;
    const Security& security;
    // The master's current ACLs. Null if the master is in another process, or if a module also
    // authorizes.
    const Acls* master_acls;
    bool has_master = false;
  };
  explicit AgentApi(const Options& options);

  // Adds an agent, which gets the next number N in `/slave(N)`. `work` is the agent's work folder.
  void add(NodeId node, const Agent& agent, const std::string& work);

  // Returns the body size limit of a request that only an agent can serve, and whether its body is
  // streamed. Returns nullopt if the request may be for the master, which then decides.
  [[nodiscard]] std::optional<HttpServer::Admission> admission(const HttpRequest& head) const;
  // Answers the request and returns true if it is meant for an agent. Returns false without
  // answering if it is meant for the master.
  [[nodiscard]] bool handle(const HttpRequest& request,
                            const std::shared_ptr<HttpExchange>& exchange);

 private:
  using Member = std::pair<NodeId, const Agent*>;

  // Returns the agent that the request's path addresses, or null if this process has no such agent.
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
