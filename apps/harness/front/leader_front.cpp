#include "harness/front/leader_front.hpp"

#include <utility>

#include "backends/linux/accounts/routes.hpp"
#include "backends/linux/daemon/election/masters_page.hpp"
#include "backends/linux/daemon/endpoints/scheduler_tap.hpp"
#include "backends/linux/daemon/log/request_log.hpp"
#include "backends/linux/daemon/process/daemon_address.hpp"
#include "backends/linux/io/net/address.hpp"
#include "backends/linux/io/net/redirect.hpp"
#include "backends/linux/io/net/request_origin.hpp"
#include "backends/linux/io/os/secret.hpp"
#include "backends/sim/world.hpp"
#include "harness/faults/fault_route.hpp"
#include "harness/front/unserved.hpp"

namespace meseta::harness {

namespace {

// The time that a v0 driver may need to find a new leader. mesos-go looks for the leader only every
// 30 seconds, and one attempt may come while there is no leader.
constexpr Duration kLeaderDetectionTime = seconds(90);
constexpr std::size_t kHeldRequestsMax = 256;

// Returns true if the credential comes from a client that uses the leader's pid as a URL, as in
// http://master@HOST:PORT. Such a client does not intend to authenticate.
bool is_from_pid(const Credential& given) {
  return given.secret.empty() &&
         (given.principal == "master" || given.principal.starts_with("master("));
}

}  // namespace

LeaderFront::LeaderFront(Shared shared, const LiveWorld::Leader& leader)
    : shared_(std::move(shared)),
      leader_(leader),
      master_(leader.master ? leader.master : std::make_shared<Master>(MasterOptions{})),
      port_(has_own_ports() ? leader.index : shared_.shared_port),
      id_(new_secret()),
      sites_(sites_of(shared_.options, shared_.ports.number(port_), {})),
      reactor_({.loop = shared_.world.loop(),
                .clock = shared_.world.clock(),
                .turn = [this] { return retired_ ? seconds(1) : shared_.turn(); }}),
      messenger_(reactor_, shared_.log, shared_.options.v0, nullptr),
      logged_events_(shared_.log, *master_),
      pending_updates_(reactor_, shared_.world.router(), *master_, logged_events_),
      pages_(reactor_, shared_.log, *master_),
      master_history_(publish_master()),
      daemon_calls_(reactor_, pages_, master_->authorizer(),
                    {shared_.options.security, accounts::Server::Master}),
      endpoints_({.reactor = reactor_,
                  .router = shared_.world.router(),
                  .log = shared_.log,
                  .options = shared_.options,
                  .master = *master_,
                  .node = leader.node,
                  .pages = pages_,
                  .daemon_calls = daemon_calls_,
                  .tap = &shared_.faults.tap()},
                 {.memory = &shared_.settings}),
      v0_({.gate = endpoints_.gate(),
           .messenger = messenger_,
           .security = shared_.options.security,
           .v0 = shared_.options.v0,
           .leads = [this] { return is_leader(); },
           .leader_moves = shared_.announced || shared_.ports.size() > 1,
           .detection_time = kLeaderDetectionTime}),
      http_(
          reactor_,
          [this](const HttpRequest& request, const std::shared_ptr<HttpExchange>& exchange) {
            if (const auto message = MessageHead::of(request)) {
              if (message->receiver.starts_with("master(") &&
                  message->receiver != pages_.info().process) {
                // The message is addressed to a former leader.
                shared_.faults.tap().report_dropped(message->name, request.body);
              }
              return messenger_.handle(*message, request, exchange);
            }
            serve(request, logged(shared_.log, request, exchange));
          },
          {.connections = connections_max(shared_.options)},
          [this](HttpRequest& head, const std::function<void(HttpServer::Admission)>& decided) {
            receive(head, decided);
          }) {
  messenger_.set_address(
      {.ip = parse_ipv4(shared_.options.ip).value_or(0), .port = pages_.info().port});
  for (std::size_t port = 0; port < shared_.ports.size(); ++port) {
    if (port != port_ || (has_own_ports() && !leader_.master)) add_standby(port);
  }
  follow_masters();
  if (!leader_.master) return;
  pages_.set_service_source({});
  shared_.world.observe(*this);
  v0_.become_leader();
  CHECK(endpoints_.settings().recover(nullptr, shared_.settings).has_value());
}

LeaderFront::~LeaderFront() { retire(); }

bool LeaderFront::has_own_ports() const { return shared_.world.scenario().external.real_addresses; }

// Returns the description of the master at this port. If the masters share a port, each leader gets
// a different pid, because a driver that polls /state has no other way to detect a new leader.
DaemonInfo LeaderFront::info_of(std::size_t port) const {
  const DaemonOptions& options = shared_.options;
  const bool is_numbered = leader_.term > 1 && !has_own_ports();
  return {.id = port == port_ ? id_ : id_ + "-" + std::to_string(port),
          .hostname = master_name(options),
          .ip = advertised_ip(options),
          .port = shared_.ports.number(port),
          .cluster = options.cluster,
          .flags = options.flags,
          .master_status = [this] { return MasterStatus{.knows_leader = is_leader()}; },
          .process = is_numbered ? "master(" + std::to_string(leader_.term) + ")" : "master",
          .roles = options.roles};
}

Observer& LeaderFront::publish_master() {
  DaemonInfo info = info_of(port_);
  info.master_status = [this] {
    return MasterStatus{.knows_leader = is_leader(),
                        .subscribers = endpoints_.operators().subscribers(),
                        .v0_authentications = v0_.authentications()};
  };
  info.security_metrics = [this](MetricWriter& out) { messenger_.write_metrics(out); };
  info.paused = [this] { return shared_.world.leader().paused; };
  pages_.set_info(std::move(info));
  return pages_.add_master(pending_updates_);
}

void LeaderFront::add_standby(std::size_t port) {
  const auto answered = [this, port](const HttpRequest& request,
                                     const std::shared_ptr<HttpExchange>& exchange) {
    // The master is down. Leaving the request unanswered closes the connection.
    if (!shared_.ports.is_open(port)) return true;
    const auto message = MessageHead::of(request);
    if (!message) return answer(request, *exchange, false);
    shared_.faults.tap().report_dropped(message->name, request.body);
    exchange->answer({.status = 202});
    return true;
  };
  standbys_[port] = std::make_unique<StandbyFront>(
      reactor_, shared_.log, info_of(port), answered,
      [this](HttpRequest& head, const auto& decided) { decided(admit(head)); });
}

void LeaderFront::follow_masters() {
  if (!standbys_.contains(port_)) shared_.ports.assign(port_, &http_);
  for (const auto& [port, standby] : standbys_) {
    const bool is_up = !has_own_ports() ||
                       shared_.world.world().master(static_cast<std::uint32_t>(port)) != nullptr;
    shared_.ports.assign(port, is_up ? &standby->server() : nullptr);
  }
}

std::vector<api::MasterAddress> LeaderFront::masters() const {
  if (!leader_.master) return {};
  std::vector<api::MasterAddress> all{api_address(pages_.info())};
  for (const auto& [port, standby] : standbys_) {
    if (shared_.ports.is_open(port)) all.push_back(api_address(info_of(port)));
  }
  return all;
}

void LeaderFront::retire() {
  if (std::exchange(retired_, true)) return;
  if (leader_.master) {
    shared_.world.forget(*this);
    shared_.world.router().end_sessions_with(leader_.node);
  }
  // Post twice, so that the reactor stops only after it has sent what the current handler still
  // writes.
  reactor_.post([this] { reactor_.post([this] { reactor_.stop(); }); });
}

bool LeaderFront::serves(const LiveWorld::Leader& leader) const {
  return leader.master == leader_.master && (!leader.master || leader.term == leader_.term);
}

std::string LeaderFront::address_of(std::size_t port) const {
  return pages_.info().hostname + ":" + std::to_string(shared_.ports.number(port));
}

std::string LeaderFront::pid() const {
  const DaemonInfo& info = pages_.info();
  return leader_.master ? info.process + "@" + info.ip + ":" + std::to_string(info.port) : "";
}

void LeaderFront::handled(const Handled& what, std::span<const Want> wants) {
  if (what.target != leader_.node) return;
  master_history_.handled(what, wants);
  if (what.event.body.is<Elected>() && !shared_.settings.empty())
    endpoints_.settings().send_whitelist();
}

// Admits a request, or holds it back while the master is paused. Requests to the faults endpoint
// are never held back, because they do not go to the master and can end the pause.
void LeaderFront::receive(HttpRequest& head,
                          const std::function<void(HttpServer::Admission)>& decided) {
  if (!shared_.world.leader().paused || accounts::canonical_path(head.path) == kFaultsPath) {
    return decided(admit(head));
  }
  // Dropping the oldest request closes its connection.
  if (held_.size() == kHeldRequestsMax) held_.pop_front();
  held_.emplace_back([this, &head, decided] { receive(head, decided); });
}

void LeaderFront::follow_pause() {
  reactor_.post([this] {
    for (const auto& request : std::exchange(held_, {})) request();
  });
}

HttpServer::Admission LeaderFront::admit(HttpRequest& head) {
  if (head.path.find('%') != std::string::npos) head.path = accounts::decode_path(head.path);
  if (auto refusal = sites_.refusal(head)) return {.refusal = std::move(refusal)};
  if (const auto message = MessageHead::of(head)) return messenger_.admit(*message, head);
  head.from_known_page = sites_.knows_page(head);
  if (const auto given = basic_credential(head.credentials("Basic"));
      given && !given->principal.empty() && !is_from_pid(*given)) {
    head.principal = given->principal;
  }
  const accounts::RouteAccess& access = daemon_calls_.access();
  return access.admission(access.route(head), head);
}

void LeaderFront::serve(const HttpRequest& request, const std::shared_ptr<HttpExchange>& exchange) {
  if (answer(request, *exchange, is_leader())) return;
  if (!endpoints_.handle(daemon_calls_.access().route(request), request, exchange))
    pages_.show(request, subject_of(request), exchange);
}

bool LeaderFront::answer(const HttpRequest& request, HttpExchange& exchange, bool as_leader) {
  const std::string_view path = accounts::canonical_path(request.path);
  std::optional<HttpResponse> response = unserved(path, request);
  if (path == kFaultsPath) {
    response = is_from_other_site(request)
                   ? other_site_refusal()
                   : answer_fault_request(request, shared_.faults, shared_.world.scenario());
  } else if (path == "/masters") {
    response = with_callback(page_of_masters(), ScriptCallback(request));
  } else if (!response && !as_leader && daemon_calls_.access().route(request).needs_leader) {
    response = redirect_to_leader(request, is_leader() ? address_of(port_) : "");
    if (path == "/api/v1/scheduler") shared_.faults.tap().report_refused(request, *response);
  }
  if (!response) return false;
  exchange.answer(*std::move(response));
  return true;
}

// Returns the page /masters, with one entry for each open port. Masters that share a port appear to
// clients as a single master.
HttpResponse LeaderFront::page_of_masters() const {
  std::vector<CandidateReport> all;
  for (std::size_t port = 0; port < shared_.ports.size(); ++port) {
    if (!shared_.ports.is_open(port)) continue;
    all.push_back({.address = address_of(port),
                   .version = MESETA_VERSION,
                   .leads = port == port_ && is_leader()});
  }
  return masters_page(std::move(all), is_leader() ? address_of(port_) : "", {});
}

}  // namespace meseta::harness
