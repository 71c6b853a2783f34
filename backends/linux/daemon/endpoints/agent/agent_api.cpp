#include "backends/linux/daemon/endpoints/agent/agent_api.hpp"

#include "api/record_io.hpp"
#include "backends/linux/daemon/endpoints/agent/agent_reader.hpp"

namespace meseta {

namespace {

bool sends_records(const HttpRequest& head) {
  const std::string_view type = head.header("Content-Type");
  return head.method == "POST" &&
         equals_ignoring_case(type.substr(0, type.find_first_of("; ")), api::kRecordIoType);
}

}  // namespace

AgentApi::AgentApi(const Options& options)
    : options_(options),
      containers_(options.reactor, options.launcher),
      container_calls_(options.reactor, options.log, containers_,
                       ContainerAccess(options.security, options.master_acls, options.executors,
                                       options.authorizer)) {}

void AgentApi::add(NodeId node, const Agent& agent, const std::string& work) {
  agents_.emplace_back(node, &agent);
  containers_.add_agent(node, agent, work);
}

const AgentApi::Member* AgentApi::agent_of(const HttpRequest& request) const {
  const bool named = request.path.starts_with("/slave(");
  for (std::size_t i = 0; i < agents_.size(); ++i) {
    if (!named || request.path.starts_with("/slave(" + std::to_string(i + 1) + ")/"))
      return &agents_[i];
  }
  return nullptr;
}

bool AgentApi::only_for_agents(const HttpRequest& head) const {
  return !options_.has_master || head.path.starts_with("/slave(") ||
         (!agents_.empty() && sends_records(head));
}

std::optional<HttpServer::Admission> AgentApi::admission(const HttpRequest& head) const {
  if (!only_for_agents(head)) return std::nullopt;
  return HttpServer::Admission{
      .body_bytes_max = accounts::find_route(accounts::Server::Agent, head.path).body_max,
      .streamed = sends_records(head)};
}

bool AgentApi::handle(const HttpRequest& request, const std::shared_ptr<HttpExchange>& exchange) {
  if (!only_for_agents(request)) {
    const auto encoding = encoding_of(request);
    if (agents_.empty() || !encoding || !api::is_only_for_agents(request.body, *encoding)) {
      return false;
    }
  }
  serve(request, exchange);
  return true;
}

void AgentApi::serve(const HttpRequest& request, const std::shared_ptr<HttpExchange>& exchange) {
  const Member* const agent = agent_of(request);
  if (agent == nullptr)
    return exchange->answer(refused(404, "This process does not run the requested agent"));
  if (request.method != "POST") return exchange->answer(wrong_method(request, "POST"));
  if (sends_records(request)) return container_calls_.attach_input(request, exchange);
  const auto encoding = encoding_of(request);
  if (!encoding) return exchange->answer(encoding.error());
  const auto call = api::read_agent_call(request.body, *encoding);
  if (!call) {
    // An invalid call may have been meant as a change, so authenticate the client as for a change.
    // An unauthenticated client gets 401 instead of 400.
    const auto unknown =
        options_.daemon_calls.access().refusal(accounts::RequiredRight::Change, request);
    const bool known = !unknown || options_.executors.container_of(request);
    return exchange->answer(known ? refused(400, call.error().message) : *unknown);
  }
  if (!call->container.empty())
    return container_calls_.handle(*call, agent->first, request, exchange);
  if (request.owners)
    return exchange->answer(refused(403, "Not authorized: a team can only use its own containers"));
  const auto encodings = call_encodings(request);
  if (!encodings) return exchange->answer(encodings.error());
  if (options_.daemon_calls.handle(request, *encodings, exchange)) return;
  if (auto no = options_.daemon_calls.access().refusal(accounts::RequiredRight::Read, request))
    return exchange->answer(*no);
  if (!call->unsupported_reason.empty())
    return exchange->answer(refused(501, call->unsupported_reason));
  show(*call, request, encodings->answer, exchange);
}

void AgentApi::show(const api::AgentCall& call, const HttpRequest& request, api::Encoding encoding,
                    const std::shared_ptr<HttpExchange>& exchange) {
  const auto [node, agent] = *agent_of(request);
  const AgentReader reader(subject_of(request), options_.authorizer, *agent);
  if (call.type != api::AgentCall::Type::GetContainers) {
    return exchange->answer(encoded_response(
        api::agent_response(call.type, reader.contents(node, options_.info), encoding), encoding));
  }
  if (!options_.authorizer.permits(subject_of(request), Action::GetEndpoints,
                                   {.value = Text("/containers")})) {
    return exchange->answer(refused(403, "Not authorized to get /containers"));
  }
  const auto listing = std::make_shared<const AgentReader::Listing>(
      reader.containers(call, node, options_.launcher, containers_));
  std::vector<TaskId> tasks;
  for (const RunTask& run : listing->runs) tasks.push_back({run.framework, run.task->name});
  options_.launcher.describe(node, tasks, [=, &reactor = options_.reactor](const auto& measured) {
    const auto body = std::make_shared<std::string>();
    reactor.run_in_background(
        Reactor::BackgroundQueue::General,
        [=, now = reactor.clock().now()] {
          *body = api::containers_response(listing->with_usage(measured, now), encoding);
        },
        // This callback holds `listing` so that it is freed on the reactor's thread, because the
        // listing shares objects with the engine.
        [listing, body, encoding, exchange] {
          exchange->answer(encoded_response(std::move(*body), encoding));
        });
  });
}

}  // namespace meseta
