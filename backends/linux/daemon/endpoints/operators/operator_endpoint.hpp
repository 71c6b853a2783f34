// OperatorEndpoint is the HTTP API for operators of the master.
//
//     POST /api/v1                                the operator API of Mesos
//     /quota  /weights  /reserve  /teardown ...   its older endpoints
//     /acls  /rate-limits  /whitelist             see master_settings.hpp
//     PATCH /quota/ROLE                           see quota_patch.hpp
//     GET /why                                    see why_page.hpp
//     POST /tasks/kill?framework_id=F&task_id=T   200: the agent will kill the task
//
// This class only routes each request. The other classes in this folder produce the answers.
#pragma once

#include <cstddef>
#include <memory>
#include <string_view>

#include "backends/linux/daemon/endpoints/daemon_calls.hpp"
#include "backends/linux/daemon/endpoints/operators/event_streams.hpp"
#include "backends/linux/daemon/endpoints/operators/master_settings.hpp"
#include "backends/linux/daemon/endpoints/operators/why_request_queue.hpp"

namespace meseta {

struct OperatorRoute;

class OperatorEndpoint {
 public:
  // All references must outlive the endpoint.
  struct Parts {
    Reactor& reactor;
    Master& master;
    OperatorSession& session;
    MasterSettings& settings;
    DaemonCalls& daemon_calls;
    bool can_authenticate = false;
  };
  OperatorEndpoint(const Parts& parts, MasterSources sources);

  [[nodiscard]] std::size_t subscribers() const { return streams_.subscribers(); }

  // Answers the request and returns true if `path` is an operator endpoint. Returns false without
  // answering for any other path.
  [[nodiscard]] bool handle(std::string_view path, const HttpRequest& request,
                            const std::shared_ptr<HttpExchange>& exchange);

 private:
  void call(const HttpRequest& request, const std::shared_ptr<HttpExchange>& exchange);
  void get(const OperatorRoute& route, const HttpRequest& request,
           const std::shared_ptr<HttpExchange>& exchange);
  void change(const OperatorRoute& route, std::string_view path, const HttpRequest& request,
              const OperatorSession::Answer& answer);

  Parts parts_;
  MasterSources sources_;
  StateQueryQueue answers_;
  EventStreams streams_;
  WhyRequestQueue why_;
};

}  // namespace meseta
