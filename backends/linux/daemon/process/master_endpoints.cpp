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
      schedulers_(gate_),
      changes_(parts.reactor, parts.router, parts.log, parts.master, parts.node),
      settings_(parts.reactor, parts.master, parts.node, changes_, std::move(settings)),
      operators_({parts.reactor, parts.master, changes_, settings_, parts.daemon_calls,
                  parts.options.security.can_authenticate()},
                 {parts.master, parts.pages.master_history(), parts.pages.info(),
                  api_address(parts.pages.info()), parts.reactor.loop_clock().now(),
                  parts.options.heartbeat_interval, parts.options.event_stream_timeout}),
      agents_(parts.reactor, parts.router, parts.log, parts.master, parts.node),
      web_(
          WebFiles(parts.reactor, parts.options.webui_dir),
          AgentFiles(parts.reactor, parts.master, parts.pages, parts.options.security.caller.tls)) {
  changes_.set_roles(parts.options.roles);
  parts.pages.master_history().follow_news(parts.master);
}

bool MasterEndpoints::replaces_session(const accounts::Route& route,
                                       const HttpRequest& request) const {
  return route.handler == accounts::Handler::Peers ? agents_.has_session(request)
                                                   : schedulers_.has_session(request);
}

bool MasterEndpoints::handle(const accounts::Route& route, const HttpRequest& request,
                             const std::shared_ptr<HttpExchange>& exchange) {
  switch (route.handler) {
    case accounts::Handler::Schedulers:
      return schedulers_.handle(request, exchange), true;
    case accounts::Handler::Web:
      return web_.handle(request, exchange);
    case accounts::Handler::Calls:
    case accounts::Handler::Operators:
      return operators_.handle(accounts::canonical_path(request.path), request, exchange);
    default:
      return false;
  }
}

}  // namespace meseta
