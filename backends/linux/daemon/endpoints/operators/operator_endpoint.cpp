#include "backends/linux/daemon/endpoints/operators/operator_endpoint.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "api/codec/ids.hpp"
#include "backends/linux/daemon/endpoints/namespace_mark.hpp"
#include "backends/linux/daemon/endpoints/operators/quota_patch.hpp"
#include "backends/linux/io/net/request_origin.hpp"
#include "backends/linux/io/os/percent.hpp"
#include "services/offer_share.hpp"

namespace meseta {

struct OperatorRoute {
  std::string_view path;
  std::string_view methods;
  // The operator API query that a GET request of this path stands for, if there is one.
  std::optional<api::PolicyQuery> query;
  // The operator API call that a request with another method than GET stands for. Empty if there is
  // none.
  std::string_view call;
  // The name of the form parameter that holds the agent or framework id. Empty if the body is not a
  // form.
  std::string_view id;
  // The name of the form parameter that holds the JSON list of resources or volumes. Empty if there
  // is none.
  std::string_view list;
};

namespace {

constexpr std::string_view kQuotaOfRole = "/quota/";

constexpr auto kOperatorRoutes = std::to_array<OperatorRoute>({
    {"/api/v1", "POST"},
    {"/api/v1/operator", "POST"},
    {"/quota", "GET, POST", api::PolicyQuery::Quota, "SET_QUOTA"},
    {kQuotaOfRole, "DELETE, PATCH", {}, "REMOVE_QUOTA"},
    {"/weights", "GET, PUT", api::PolicyQuery::Weights, "UPDATE_WEIGHTS"},
    {"/reserve", "POST", {}, "RESERVE_RESOURCES", "slaveId", "resources"},
    {"/unreserve", "POST", {}, "UNRESERVE_RESOURCES", "slaveId", "resources"},
    {"/create-volumes", "POST", {}, "CREATE_VOLUMES", "slaveId", "volumes"},
    {"/destroy-volumes", "POST", {}, "DESTROY_VOLUMES", "slaveId", "volumes"},
    {"/maintenance/schedule", "GET, POST", api::PolicyQuery::MaintenanceSchedule,
     "UPDATE_MAINTENANCE_SCHEDULE"},
    {"/maintenance/status", "GET", api::PolicyQuery::MaintenanceStatus},
    {"/machine/down", "POST", {}, "START_MAINTENANCE"},
    {"/machine/up", "POST", {}, "STOP_MAINTENANCE"},
    {"/teardown", "POST", {}, "TEARDOWN", "frameworkId"},
    {"/shutdown", "POST", {}, "TEARDOWN", "frameworkId"},
    {"/tasks/kill", "POST"},
    {"/why", "GET"},
    {"/acls", "GET, PUT"},
    {"/rate-limits", "GET, PUT"},
    {"/whitelist", "GET, PUT"},
});

const OperatorRoute* find_operator_route(std::string_view path, const HttpRequest& request) {
  // Paths that begin with `/slave(` belong to agents. The exception is /slave(1)/tasks/kill, which
  // clients of the previous release may use to kill tasks.
  if (request.path.starts_with("/slave(") && request.path != "/slave(1)/tasks/kill") return nullptr;
  if (path.starts_with(kQuotaOfRole)) path = kQuotaOfRole;
  if (path.ends_with(".json")) path.remove_suffix(5);
  const auto* const found = std::find_if(kOperatorRoutes.begin(), kOperatorRoutes.end(),
                                         [&](const auto& route) { return route.path == path; });
  return found == kOperatorRoutes.end() ? nullptr : found;
}

bool allows_method(const OperatorRoute& route, const std::string& method) {
  return route.methods == method || route.methods.starts_with(method + ",") ||
         route.methods.ends_with(" " + method);
}

Result<api::MasterChange> kill_in(const HttpRequest& request) {
  const std::string id = request.parameter("framework_id");
  const KillFrameworkTask call{.framework = api::framework_id(id),
                               .task = Text(request.parameter("task_id"))};
  if (!call.framework.valid() || call.task.empty())
    return refuse("Expected the parameters framework_id and task_id");
  return api::MasterChange{.message = call, .id = id};
}

Result<api::MasterChange> change_in(const OperatorRoute& route, std::string_view path,
                                    const HttpRequest& request) {
  if (route.path == kQuotaOfRole) {
    // percent_decoded() turns `+` into a space, which is right for a query but not for a path. So
    // escape each `+` first.
    std::string role;
    for (const char c : path.substr(kQuotaOfRole.size()))
      role += c == '+' ? "%2B" : std::string(1, c);
    if (request.method == "PATCH") return read_quota_patch(percent_decoded(role), request.body);
    return api::read_endpoint_call({.type = route.call, .id = percent_decoded(role)});
  }
  if (route.id.empty()) return api::read_endpoint_call({.type = route.call, .json = request.body});
  const HttpRequest form{.query = request.body};
  for (const std::string_view name : {route.id, route.list}) {
    if (name.empty() || !form.parameter(name).empty()) continue;
    return refuse("Expected the parameter " + std::string(name) + " in the body of the request");
  }
  return api::read_endpoint_call({.type = route.call,
                                  .id = form.parameter(route.id),
                                  .json = form.parameter(route.list),
                                  .source = form.parameter("source")});
}

// Returns an error response if the change would tear down another principal's namespace, kill one
// of its tasks, or destroy a volume of its services. Such a change needs an ACL that explicitly
// grants it. `permissive` ACLs are not enough, so that one team cannot end the services of another
// or destroy their data.
std::optional<HttpResponse> refusal_by_namespace(const OperatorEndpoint::Parts& parts,
                                                 const api::MasterChange& change,
                                                 const HttpRequest& request) {
  if (!parts.can_authenticate) return std::nullopt;
  const auto refusal = [&](const Text& owner, Action action,
                           const std::string& what) -> std::optional<HttpResponse> {
    if (owner.empty() || request.principal == owner.str() ||
        parts.master.authorizer().grants(subject_of(request), action, {.value = owner})) {
      return std::nullopt;
    }
    if (auto no = parts.daemon_calls.access().refusal(accounts::RequiredRight::Principal, request))
      return no;
    return refused(403, what + " of another principal, and no " + std::string(name_of(action)) +
                            " ACL permits the caller");
  };
  if (const auto* const call = std::get_if<OperateOnAgent>(&change.message)) {
    const auto* const destroy = std::get_if<Operation::Destroy>(&call->operation.content);
    if (destroy == nullptr) return std::nullopt;
    for (const Resource& disk : destroy->volumes.list()) {
      if (services::volume_mark(disk).empty()) continue;
      if (auto no = refusal(disk.reservations->back().principal, Action::DestroyVolumes,
                            "The volume belongs to a service"))
        return no;
    }
  }
  FrameworkId id;
  if (const auto* const call = std::get_if<TeardownFramework>(&change.message))
    id = call->framework;
  if (const auto* const call = std::get_if<KillFrameworkTask>(&change.message))
    id = call->framework;
  const Slot slot = id.valid() ? parts.master.frameworks().find(id) : kNoSlot;
  if (slot == kNoSlot) return std::nullopt;
  const Ref<FrameworkInfo>& info = parts.master.frameworks()[slot].next;
  if (!is_namespace(info)) return std::nullopt;
  return refusal(info->principal, Action::TeardownFrameworks, "The framework is a namespace");
}

OperatorSession::Answer answer_to(const std::shared_ptr<HttpExchange>& exchange) {
  return [exchange](HttpResponse response) { exchange->answer(std::move(response)); };
}

std::string policy_answer(const MasterSources& sources, const Subject& client,
                          api::PolicyQuery query, api::ResponseForm form) {
  const MasterReader reader = sources.read_as(client);
  switch (query) {
    case api::PolicyQuery::Roles:
      return api::roles_response(reader.roles(), form);
    case api::PolicyQuery::Weights:
      return api::weights_response(reader.weights(), form);
    case api::PolicyQuery::Quota:
      return api::quota_response(reader.quotas(), form);
    case api::PolicyQuery::MaintenanceStatus:
      return api::maintenance_status_response(reader.draining_machines(),
                                              reader.view().machines_down(), form);
    case api::PolicyQuery::MaintenanceSchedule:
      return api::schedule_response(reader.view().maintenance_schedule(), form);
    case api::PolicyQuery::Master:
      break;
  }
  return api::master_response({sources.address, sources.started, sources.master_history.elected()},
                              form);
}

}  // namespace

OperatorEndpoint::OperatorEndpoint(const Parts& parts, MasterSources sources)
    : parts_(parts),
      sources_(std::move(sources)),
      answers_(parts.reactor, sources_),
      streams_(parts.reactor, parts.master, sources_, answers_),
      why_(parts.reactor, sources_) {}

bool OperatorEndpoint::handle(std::string_view path, const HttpRequest& request,
                              const std::shared_ptr<HttpExchange>& exchange) {
  const OperatorRoute* const route = find_operator_route(path, request);
  if (route == nullptr) return false;
  if (!parts_.master.leading()) {
    exchange->answer(refused(503, "This master is not the leader"));
  } else if (!allows_method(*route, request.method)) {
    exchange->answer(wrong_method(request, std::string(route->methods)));
  } else if (route->path.starts_with("/api/v1")) {
    call(request, exchange);
  } else if (request.method == "GET") {
    get(*route, request, exchange);
  } else {
    change(*route, path, request, answer_to(exchange));
  }
  return true;
}

void OperatorEndpoint::call(const HttpRequest& request,
                            const std::shared_ptr<HttpExchange>& exchange) {
  const auto encodings = call_encodings(request);
  if (!encodings) return exchange->answer(encodings.error());
  if (parts_.daemon_calls.handle(request, *encodings, exchange)) return;
  auto read = api::read_master_call(request.body, encodings->call);
  if (!read) return exchange->answer(refused(400, read.error().message));
  auto* const wanted = std::get_if<api::MasterChange>(&*read);
  const accounts::RequiredRight need =
      wanted != nullptr ? accounts::RequiredRight::Change : accounts::RequiredRight::Read;
  if (auto no = parts_.daemon_calls.access().refusal(need, request)) return exchange->answer(*no);
  const Subject client = subject_of(request);
  const api::Encoding encoding = encodings->answer;
  if (wanted != nullptr) {
    if (auto no = refusal_by_namespace(parts_, *wanted, request))
      return exchange->answer(*std::move(no));
    return parts_.session.submit(std::move(*wanted), client, answer_to(exchange));
  }
  if (const auto* const query = std::get_if<api::PolicyQuery>(&*read)) {
    return exchange->answer(
        encoded_response(policy_answer(sources_, client, *query, encoding), encoding));
  }
  if (const auto* const query = std::get_if<api::StateQuery>(&*read)) {
    const StateQueryQueue::Request waiting{*query, encoding, client, exchange};
    if (*query != api::StateQuery::Subscribe) return answers_.add(waiting);
    const std::string state = request.parameter("state");
    if (!state.empty() && state != "true" && state != "false")
      return exchange->answer(refused(400, "state: expected true or false"));
    return streams_.subscribe(waiting, state != "false");
  }
  exchange->answer(
      refused(501, "type: '" + std::get<api::UnknownCall>(*read).type +
                       "' is not a master call; container calls go to the agent's /api/v1"));
}

void OperatorEndpoint::get(const OperatorRoute& route, const HttpRequest& request,
                           const std::shared_ptr<HttpExchange>& exchange) {
  const Subject client = subject_of(request);
  if (route.query) {
    return exchange->answer(with_callback(
        json_response(policy_answer(sources_, client, *route.query, {})), ScriptCallback(request)));
  }
  if (route.path == "/why") return why_.add(request, client, exchange);
  exchange->answer(parts_.settings.get(route.path, client));
}

void OperatorEndpoint::change(const OperatorRoute& route, std::string_view path,
                              const HttpRequest& request, const OperatorSession::Answer& answer) {
  const bool kills = route.path == "/tasks/kill";
  if (is_from_other_site(request)) return answer(other_site_refusal());
  const Subject client = subject_of(request);
  if (!kills && route.call.empty())
    return parts_.settings.put(route.path, request.body, client, answer);
  auto read = kills ? kill_in(request) : change_in(route, path, request);
  if (!read) return answer(refused(400, read.error().message));
  if (auto no = refusal_by_namespace(parts_, *read, request)) return answer(*std::move(no));
  parts_.session.submit(*std::move(read), client, answer);
}

}  // namespace meseta
