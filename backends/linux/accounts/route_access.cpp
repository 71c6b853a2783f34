#include "backends/linux/accounts/route_access.hpp"

#include <string>

namespace meseta::accounts {

RequiredRight required_right(const Route& route, const HttpRequest& request) {
  const RequiredRight need = request.method == "GET" ? route.get_right : route.non_get_right;
  if (need == RequiredRight::Agent && !request.parameter("probe").empty())
    return RequiredRight::Nothing;
  if (need == RequiredRight::LogLevel && request.parameter("level").empty() &&
      request.parameter("duration").empty())
    return RequiredRight::Read;
  return need;
}

bool RouteAccess::requires_credential(RequiredRight need) const {
  switch (need) {
    case RequiredRight::Nothing:
    case RequiredRight::ByCall:
    case RequiredRight::OwnSecret:
      return false;
    case RequiredRight::Read:
      return security_->readers;
    // If frameworks must authenticate, changes need a credential too. Changing the cluster must not
    // be easier than launching a task.
    case RequiredRight::Change:
      return security_->writers || security_->frameworks;
    case RequiredRight::LogLevel:
      return security_->readers || security_->writers;
    case RequiredRight::Framework:
      return security_->frameworks;
    case RequiredRight::Agent:
      return security_->agents;
    case RequiredRight::Principal:
      break;
  }
  return true;
}

HttpResponse RouteAccess::challenge(RequiredRight need, const HttpRequest& request) const {
  const bool reads =
      need == RequiredRight::Read || (need == RequiredRight::LogLevel && security_->readers);
  const char* const part = need == RequiredRight::Framework ? "scheduler"
                           : need == RequiredRight::Agent   ? "agent"
                           : reads                          ? "readonly"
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

std::optional<HttpResponse> RouteAccess::refusal(RequiredRight need,
                                                 const HttpRequest& request) const {
  if (request.principal || !requires_credential(need)) return std::nullopt;
  return challenge(need, request);
}

std::optional<HttpResponse> RouteAccess::refusal(const Route& route,
                                                 const HttpRequest& request) const {
  const bool has_accounts = !security_->machine_folder.empty();
  if (request.principal || (has_accounts && route.admits(std::nullopt))) return std::nullopt;
  const RequiredRight need = required_right(route, request);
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
    return {.refusal = refusal(route, head), .body_bytes_max = route.body_max};
  // Only calls that change something have large bodies, so a client that may not make changes gets
  // the small limit.
  const bool may_be_long = route.server == Server::Agent || head.principal ||
                           !requires_credential(RequiredRight::Change) ||
                           route.non_get_right == RequiredRight::OwnSecret;
  return {.refusal = {}, .body_bytes_max = may_be_long ? route.body_max : kShortBodyMax};
}

}  // namespace meseta::accounts
