#include "harness/front/agent_front.hpp"

#include <utility>

#include "backends/linux/accounts/routes.hpp"
#include "backends/linux/daemon/libprocess/message_head.hpp"
#include "backends/linux/daemon/pages/agent_state_page.hpp"
#include "backends/linux/daemon/pages/daemon_pages.hpp"
#include "backends/linux/daemon/pages/metrics_page.hpp"
#include "backends/linux/daemon/pages/page.hpp"
#include "backends/sim/world.hpp"
#include "harness/tasks/addresses.hpp"

namespace meseta::harness {

AgentFront::AgentFront(const Options& options) : options_(options) {
  options_.world.observe(metrics_);
}

AgentFront::~AgentFront() { options_.world.forget(metrics_); }

void AgentFront::handled(const Handled& what, std::span<const Want> wants) {
  if (what.event.body.is<Boot>() && what.event.as<Boot>().role == Boot::Role::Agent)
    started_.insert(what.target, options_.world.world().now());
  for (const Want& want : wants) {
    if (want.body.is<Update>()) changes_.record(what.target, want.body.as<Update>().status);
  }
}

void AgentFront::serve() {
  for (const AgentPort::ExchangeUpdate& update : options_.port.take_updates()) {
    if (update.request) {
      serve(update.exchange, *update.request);
    } else {
      options_.executors->on_stream_closed(update.exchange);
    }
  }
}

void AgentFront::serve(AgentPort::Exchange exchange, const HttpRequest& request) {
  const World& world = options_.world.world();
  const std::uint32_t agent = request.own_ip - kFirstAgentAddress;
  if (agent >= world.cast().count(Boot::Role::Agent) ||
      !started_.contains(options_.world.agent_node(agent))) {
    return options_.port.close(exchange);
  }
  std::string_view path = accounts::canonical_path(request.path);
  if (options_.executors != nullptr) {
    if (path == "/api/v1/executor") return options_.executors->serve(agent, exchange, request);
    if (const auto message = MessageHead::of(request))
      options_.executors->refuse_v0(agent, message->name, request.body);
  }
  if (path.ends_with(".json")) path.remove_suffix(std::string_view(".json").size());
  options_.port.answer(exchange, with_callback(page(path, agent), ScriptCallback(request)));
}

HttpResponse AgentFront::page(std::string_view path, std::uint32_t agent) const {
  const Agent& simulated = *options_.world.world().agent(agent);
  if (path == "/health") return {};
  if (path == "/healthz") return readiness(true, {});
  if (path == "/readyz")
    return readiness(simulated.registered(), "The agent is not registered with a master");
  if (path == "/version") return version_page();
  if (path == "/state") return state(agent);
  const auto format = metric_format_of(path);
  if (!format) {
    return refused(404,
                   "The cluster is simulated: its agents have only /state, /metrics, /version, "
                   "/health, /healthz and /readyz");
  }
  const NodeId node = options_.world.agent_node(agent);
  MetricWriter out(*format);
  metrics_.write(simulated, node, options_.world.now() - *started_.find(node), out);
  write_status_metrics({}, out);
  HttpResponse response{.headers = {{"Content-Type", media_type_of(*format)}}};
  out.finish(response.body);
  return response;
}

HttpResponse AgentFront::state(std::uint32_t agent) const {
  const World& world = options_.world.world();
  const AgentInfo& machine = *world.cast().agent(agent);
  const DaemonInfo info{
      .ip = agent_address(agent),
      .port = options_.port_number,
      .agent_hostname = machine.hostname.str(),
      .master = master_,
      .domain = machine.domain.str(),
      .task_changes = [this](NodeId node, const TaskId& task) { return changes_.of(node, task); }};
  const NodeId node = options_.world.agent_node(agent);
  const auto page = begin_agent_state(
      *world.agent(agent), 0, info,
      {allow_all_, Subject(), node, options_.world.clock(), *started_.find(node)});
  page->assume_sandboxes("/simulated/slaves/" + to_string(world.agent(agent)->id()));
  HttpResponse response = json_response({});
  while (page->write(response.body) == HttpPart::More) {
  }
  return response;
}

}  // namespace meseta::harness
