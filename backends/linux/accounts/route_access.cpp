#include "backends/linux/accounts/route_access.hpp"

#include <string>

namespace meseta::accounts {

Need need_of(const Route& route, const HttpRequest& request) {
  const Need need = request.method == "GET" ? route.get : route.other;
  if (need == Need::Agent && !request.parameter("probe").empty()) return Need::Nothing;
  if (need == Need::LogLevel && request.parameter("level").empty() &&
      request.parameter("duration").empty())
    return Need::Read;
  return need;
}

bool RouteAccess::requires_credential(Need need) const {
  switch (need) {
    case Need::Nothing:
    case Need::ByCall:
    case Need::OwnSecret:
      return false;
    case Need::Read:
      return security_->readers;
    // If frameworks must authenticate, changes need a credential too. Changing the cluster must not
    // be easier than launching a task.
    case Need::Change:
      return security_->writers || security_->frameworks;
    case Need::LogLevel:
      return security_->readers || security_->writers;
    case Need::Framework:
      return security_->frameworks;
    case Need::Agent:
      return security_->agents;
    case Need::Principal:
      break;
  }
  return true;
}

HttpResponse RouteAccess::challenge(Need need, const HttpRequest& request) const {
  const bool reads = need == Need::Read || (need == Need::LogLevel && security_->readers);
  const char* const part = need == Need::Framework ? "scheduler"
                           : need == Need::Agent   ? "agent"
                           : reads                 ? "readonly"
                                                   : "readwrite";
  const std::string realm =
      std::string(server_ == Server::Master ? "mesos-master-" : "mesos-agent-") + part;
  HttpResponse response =
      refused(401, request.header("Authorization").empty()
                       ? "Authentication is required: expected a principal and its secret"
                       : "The credentials are invalid: expected a principal and its secret");
  response.headers.emplace_back("WWW-Authenticate", "Basic realm=\"" + realm + "\"");
  return response;
}

std::optional<HttpResponse> RouteAccess::refusal(Need need, const HttpRequest& request) const {
  if (request.principal || !requires_credential(need)) return std::nullopt;
  return challenge(need, request);
}

std::optional<HttpResponse> RouteAccess::refusal(const Route& route,
                                                 const HttpRequest& request) const {
  const bool has_accounts = !security_->machine_folder.empty();
  if (request.principal || (has_accounts && route.admits(std::nullopt))) return std::nullopt;
  const Need need = need_of(route, request);
  // If a client tried to log in for a services request and failed, refuse the request even if no
  // credential is required. Otherwise a mistyped secret would create a namespace that everyone can
  // change.
  const bool has_tried =
      route.handler == Handler::Services && security_->can_authenticate() &&
      (!request.header("Authorization").empty() || request.parameter("login") == "true");
  return has_tried ? challenge(need, request) : refusal(need, request);
}

HttpServer::Admission RouteAccess::admission(const Route& route, const HttpRequest& head) const {
  // Only scheduler and services requests are refused before their body is read. For other requests,
  // a standby master first redirects to the leader, before it would ask for a credential.
  if (route.handler == Handler::Schedulers || route.handler == Handler::Services)
    return {.refusal = refusal(route, head), .body = route.body_max};
  // Only calls that change something have large bodies, so a client that may not make changes gets
  // the small limit.
  const bool may_be_long = route.server == Server::Agent || head.principal ||
                           !requires_credential(Need::Change) || route.other == Need::OwnSecret;
  return {.refusal = {}, .body = may_be_long ? route.body_max : kShortBodyMax};
}

}  // namespace meseta::accounts
