// MasterEndpoints are the HTTP endpoints of a master, whether its cluster is real or simulated.
#pragma once

#include <memory>

#include "backends/linux/daemon/endpoints/operators/operator_endpoint.hpp"
#include "backends/linux/daemon/endpoints/scheduler_endpoint.hpp"
#include "backends/linux/daemon/process/daemon_options.hpp"
#include "backends/linux/daemon/transport/agent_endpoint.hpp"
#include "backends/linux/daemon/web/web_endpoint.hpp"
#include "backends/linux/io/net/http_server.hpp"

namespace meseta {

[[nodiscard]] api::MasterAddress api_address(const DaemonInfo& info);

class MasterEndpoints {
 public:
  // The referenced objects must outlive the endpoints.
  struct Parts {
    Reactor& reactor;
    SessionRouter& router;
    EventLog& log;
    const DaemonOptions& options;
    Master& master;
    NodeId node;
    // The daemon's pages. Their DaemonInfo must be set, and the master must have been added to
    // them.
    DaemonPages& pages;
    DaemonCalls& daemon_calls;
    SchedulerTap* tap = nullptr;
  };

  MasterEndpoints(const Parts& parts, MasterSettings::Options settings);

  // Returns true if the request comes from an agent or a framework that already has a session,
  // which the new session would replace.
  [[nodiscard]] bool replaces_session(const accounts::Route& route,
                                      const HttpRequest& request) const;
  // Serves a request from a framework, an operator or a browser, and returns true. Returns false
  // for any other request.
  [[nodiscard]] bool handle(const accounts::Route& route, const HttpRequest& request,
                            const std::shared_ptr<HttpExchange>& exchange);

  [[nodiscard]] SchedulerGate& gate() { return gate_; }
  [[nodiscard]] SchedulerEndpoint& schedulers() { return schedulers_; }
  [[nodiscard]] OperatorSession& changes() { return changes_; }
  [[nodiscard]] MasterSettings& settings() { return settings_; }
  [[nodiscard]] const MasterSettings& settings() const { return settings_; }
  [[nodiscard]] const OperatorEndpoint& operators() const { return operators_; }
  [[nodiscard]] WebEndpoint& web() { return web_; }
  [[nodiscard]] AgentEndpoint& agents() { return agents_; }

 private:
  SchedulerGate gate_;
  SchedulerEndpoint schedulers_;
  OperatorSession changes_;
  MasterSettings settings_;
  OperatorEndpoint operators_;
  AgentEndpoint agents_;
  WebEndpoint web_;
};

}  // namespace meseta
