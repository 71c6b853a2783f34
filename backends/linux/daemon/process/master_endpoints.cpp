#include "backends/linux/daemon/process/master_endpoints.hpp"

#include <arpa/inet.h>

#include <utility>

namespace meseta {

api::MasterAddress api_address(const DaemonInfo& info) {
  in_addr address{};
  inet_pton(AF_INET, info.ip.c_str(), &address);
  return {.id = info.id,
          .hostname = info.hostname,
          .ip = address.s_addr,
          .port = info.port,
          .domain = info.domain,
          .process = info.process};
}

MasterEndpoints::MasterEndpoints(const Parts& parts, MasterSettings::Options settings)
    : gate_({parts.reactor, parts.router, parts.log, agents_, parts.master, parts.node,
             api_address(parts.pages.info()), parts.options.heartbeat_interval,
             parts.pages.info().agent_number, parts.options.hook.get(), parts.tap,
             parts.options.roles, parts.options.security.accounts.get(),
             parts.options.security.teams.get()}),
      schedulers_(gate_, {.realm = "mesos-master-scheduler",
                          .required = parts.options.security.frameworks}),
      changes_(parts.reactor, parts.router, parts.log, parts.master, parts.node),
      settings_(parts.reactor, parts.master, parts.node, changes_, std::move(settings)),
      operators_({parts.reactor, parts.master, changes_, settings_, parts.daemon_calls,
                  Login{"mesos-master-readwrite", parts.options.security.writers},
                  parts.options.security.can_authenticate()},
                 {parts.master, parts.pages.master_history(), parts.pages.info(),
                  api_address(parts.pages.info()), parts.reactor.loop_clock().now(),
                  parts.options.heartbeat_interval, parts.options.event_stream_timeout}),
      agents_(parts.reactor, parts.router, parts.log, parts.master, parts.node,
              {.realm = "mesos-master-agent", .required = parts.options.security.agents}),
      web_(
          parts.daemon_calls.logins().readers, WebFiles(parts.reactor, parts.options.webui_dir),
          AgentFiles(parts.reactor, parts.master, parts.pages, parts.options.security.caller.tls)) {
  changes_.set_roles(parts.options.roles);
  parts.pages.master_history().follow_news(parts.master);
}

HttpServer::Admission MasterEndpoints::admission(std::string_view path,
                                                 const HttpRequest& head) const {
  if (path == "/api/v1/scheduler") return {.refusal = schedulers_.refusal(head)};
  const bool is_long = operators_.takes_long_body(path, head);
  return {.refusal = {}, .body = is_long ? OperatorEndpoint::kBodyMax : kOtherBodyMax};
}

bool MasterEndpoints::replaces_session(std::string_view path, const HttpRequest& request) const {
  return path == "/peer" ? agents_.has_session(request) : schedulers_.has_session(request);
}

bool MasterEndpoints::handle(std::string_view path, const HttpRequest& request,
                             const std::shared_ptr<HttpExchange>& exchange) {
  if (path == "/api/v1/scheduler") return schedulers_.handle(request, exchange), true;
  return web_.handle(request, exchange) || operators_.handle(path, request, exchange);
}

}  // namespace meseta
