#include "backends/linux/daemon/process/local_master.hpp"

#include <algorithm>
#include <memory>
#include <utility>

#include "api/payload_priorities.hpp"
#include "backends/linux/daemon/accounts/master_gate.hpp"
#include "backends/linux/daemon/election/master_candidate.hpp"
#include "backends/linux/daemon/endpoints/v0/v0_schedulers.hpp"
#include "backends/linux/daemon/process/daemon_address.hpp"
#include "backends/linux/daemon/process/readiness_watch.hpp"
#include "backends/linux/daemon/transport/peer_session.hpp"
#include "backends/linux/daemon/usage/usage_recorder.hpp"
#include "backends/linux/io/net/redirect.hpp"
#include "backends/linux/io/store/cluster_identity.hpp"
#include "backends/linux/services/master/agent_reports.hpp"
#include "backends/linux/services/master/master_namespaces.hpp"
#include "backends/linux/services/master/master_network.hpp"
#include "backends/linux/services/master/service_source.hpp"
#include "backends/linux/services/master/services_endpoint.hpp"
#include "backends/linux/services/use/master_use.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

bool overrides_rate_limits(const std::vector<Record>& records, const RateLimits& configured) {
  const RateLimits* in_force = &configured;
  for (const Record& record : records) {
    if (const auto* const stored = std::get_if<RateLimitsUpdated>(&record))
      in_force = &stored->limits;
  }
  return configured != RateLimits() && *in_force != configured;
}

MasterCandidate::Options candidate_options(const DaemonOptions& options,
                                           const std::string& address) {
  const bool remote = !options.store.url.servers.empty();
  return {.address = address,
          .alone = !remote && !options.standby,
          .remote_store = remote,
          .timeout = remote ? options.store.session_timeout : options.leader_timeout,
          .tls = options.security.caller.tls};
}

// Returns the key for secrets. Only a master that has no standbys creates the key file. Masters
// that later share its work folder use the key that it has created there.
SecretsKey secrets_key_of(const DaemonOptions& options) {
  const bool remote = !options.store.url.servers.empty();
  const bool in_work = options.secrets_key.empty() && !remote;
  return SecretsKey({.file = in_work ? options.work + "/secrets.key" : options.secrets_key,
                     .creates = !remote && !options.standby});
}

// Returns a function that writes entries to the registry under the RegistryWriteMonitor. It holds
// only a weak pointer, because a master that has become a standby must not keep the registry open.
MasterNamespaces::Put watched_put(std::weak_ptr<RegistryStore> claimed,
                                  std::shared_ptr<RegistryWriteMonitor> writes) {
  return [claimed = std::move(claimed),
          writes = std::move(writes)](std::span<const EntryChange> changes) -> Result<void> {
    const auto registry = claimed.lock();
    if (!registry) return refuse("this master is no longer the leader");
    return writes->watch([&] { return registry->put(changes); });
  };
}

}  // namespace

LocalMaster::LocalMaster(const DaemonServices& services, const DaemonOptions& options,
                         Master& master, MasterStore& store, DaemonPages& pages,
                         DaemonCalls& daemon_calls)
    : services_(services),
      options_(options),
      master_(master),
      store_(store),
      election_(store.enter(api_address(pages.info()))),
      address_(pages.info().hostname + ":" + std::to_string(pages.info().port)),
      candidate_(std::make_unique<MasterCandidate>(
          services.reactor, services.log, master, election_, candidate_options(options, address_))),
      access_(daemon_calls.access()),
      node_(services.reactor.loop().add(master)),
      endpoints_({.reactor = services.reactor,
                  .router = services.router,
                  .log = services.log,
                  .options = options,
                  .master = master,
                  .node = node_,
                  .pages = pages,
                  .daemon_calls = daemon_calls},
                 {.folder = options.store.url.servers.empty() ? options.work : "",
                  .acl_admins = options.security.acl_admins,
                  .run_write = [writes = candidate_->writes()](
                                   const auto& write) { return writes->watch(write); },
                  .has_accounts = options.security.accounts != nullptr}) {
  if (!options.usage_dir.empty()) {
    usage_ = std::make_shared<UsageRecorder>(
        services.reactor, services.log, master,
        UsageRecorder::Options{options.usage_dir, options.usage_bytes_max,
                               options.usage_queue_max});
    pages.master_history().share_news(std::bind_front(&UsageRecorder::handled, usage_.get()));
  }
  endpoints_.agents().carry_side_messages(services.side);
  add_network();
  add_namespaces();
  if (services.messenger != nullptr) add_v0_schedulers();
  pages.set_service_source(service_source_of(*namespaces_, *use_, master));
  services_.store.on_step_down([this](NodeId) { election_.resign(); });
  services_.reactor.before_turns([this] {
    if (!election_.has_valid_lease()) election_.resign();
  });
  services_.reactor.loop().post(node_, Boot{.role = Boot::Role::Master},
                                services_.reactor.clock().now());
  if (!options.whitelist) return;
  whitelist_ = std::make_unique<WhitelistWatch>(
      services_.reactor, services_.log,
      [this](const std::vector<Text>& hostnames) {
        endpoints_.settings().configure_whitelist(hostnames);
      },
      WhitelistWatch::Options{
          .read = options.whitelist,
          .known = options.policy.allocator.whitelist.value_or(std::vector<Text>())});
}

LocalMaster::~LocalMaster() = default;

// Called after a write to the registry. Returns true if this master may keep leading, and resigns
// otherwise. After a failed write to ZooKeeper or etcd, the registry must be claimed again before
// it accepts more writes.
bool LocalMaster::should_continue(bool written) {
  if (election_.has_valid_lease() && (written || options_.store.url.servers.empty())) return true;
  election_.resign();
  return false;
}

Result<void> LocalMaster::add_accounts() {
  const accounts::MachineFolder folder(options_.security.machine_folder);
  const auto record = folder.record();
  TRY(record);
  const auto authority = folder.authority();
  TRY(authority);
  const auto caller = folder.caller("");
  TRY(caller);
  gate_ = std::make_unique<accounts::MasterGate>(accounts::MasterGate::Options{
      .reactor = services_.reactor,
      .log = services_.log,
      .master = master_,
      .node = node_,
      .agents = endpoints_.agents(),
      .changes = endpoints_.changes(),
      .policy = *options_.security.accounts,
      .machine = {folder, *record, options_.store, options_.work},
      .authority = *authority,
      .private_range = options_.private_network.range.text(),
      .tls = caller->tls,
      .other_leader = [this] { return candidate_->other_leader(); },
      .wrote = [this](bool written) { static_cast<void>(should_continue(written)); }});
  endpoints_.web().agent_files().use_tickets(
      std::bind_front(&accounts::MasterGate::ticket, gate_.get()));
  return {};
}

std::optional<HttpResponse> LocalMaster::admit(const accounts::Route& route, HttpRequest& head) {
  auto refusal = gate_->admit(route, head);
  if (!refusal || master_.leading() || !route.needs_leader) return refusal;
  return redirect_to_leader(head, candidate_->other_leader(), candidate_->why_no_leader());
}

std::vector<std::string> LocalMaster::masters_and_store() const {
  std::vector<std::string> all = options_.store.url.servers;
  all.push_back(address_);
  all.push_back(advertised_ip(options_) + ":" + std::to_string(advertised_port(options_)));
  for (const CandidateReport& other : election_.others()) all.push_back(other.address);
  if (!gate_) return all;
  for (const accounts::Account* const master : gate_->keeper().accounts().masters()) {
    for (int offset = 0; offset < accounts::Machine::kPorts; ++offset)
      all.push_back(master->machine.address_at(offset));
  }
  return all;
}

void LocalMaster::add_network() {
  network_ = std::make_unique<MasterNetwork>(
      MasterNetwork::Options{services_.reactor, master_, options_.private_network,
                             [this] { return masters_and_store(); }});
  endpoints_.agents().on_network(
      [this](NodeId node, const std::shared_ptr<PeerSession>& session, std::string_view report) {
        const std::weak_ptr<PeerSession> weak = session;
        network_->receive_report(
            {.nodes = {node},
             .session = session.get(),
             .is_open = [weak] { return !weak.expired() && weak.lock()->is_open(); },
             .send =
                 [weak](const std::string& update) {
                   if (const auto open = weak.lock(); open && open->is_open())
                     open->send_network(update);
                 }},
            report);
      });
}

void LocalMaster::add_namespaces() {
  reports_ = std::make_unique<AgentReports>(master_, services_.router);
  namespaces_ = std::make_unique<MasterNamespaces>(MasterNamespaces::Options{
      .reactor = services_.reactor,
      .log = services_.log,
      .master = master_,
      .endpoint = endpoints_.schedulers(),
      .drain_timeout = options_.services_drain_timeout,
      .record_writes = [this] { return services_.store.writes(node_); },
      .should_continue = std::bind_front(&LocalMaster::should_continue, this),
      .network = *network_,
      .side = services_.side,
      .reports = *reports_,
      .accounts = options_.security.accounts.get()});
  use_ = std::make_unique<MasterUse>(services_.reactor, services_.side, master_);
  services_api_ = std::make_unique<ServicesEndpoint>(
      services_.reactor, *namespaces_, *use_, master_, options_.security, [this] {
        return KeyAgreement{candidate_->key_problem(), secrets_key_of(options_)};
      });
}

void LocalMaster::add_v0_schedulers() {
  v0_ = std::make_unique<V0Schedulers>(V0Schedulers::Options{
      .gate = endpoints_.gate(),
      .messenger = *services_.messenger,
      .security = options_.security,
      .v0 = options_.v0,
      .leads = [this] { return !deposed_ && master_.leading() && election_.has_valid_lease(); },
      .leader_moves = options_.standby || !options_.store.url.servers.empty(),
      .detection_time = candidate_options(options_, address_).timeout * 3});
}

MasterStatus LocalMaster::status() const {
  return {.why_no_leader = candidate_->why_no_leader(),
          .knows_leader = !candidate_->leader().empty(),
          .registry_read = registry_read_,
          .registry_bytes = endpoints_.settings().registry_bytes(),
          .subscribers = endpoints_.operators().subscribers(),
          .reaches_store = election_.reaches_store(),
          .v0_authentications = v0_ ? v0_->authentications() : 0};
}

void LocalMaster::write_upkeep_metrics(MetricWriter& out) const {
  if (readiness_) readiness_->write(out);
  if (gate_) gate_->upkeep().write(out);
  if (!namespaces_) return;
  const auto troubled = std::ranges::count_if(
      namespaces_->views(), [](const auto& one) { return !one.second->problems.empty(); });
  out.add({"master/namespaces_with_problems", "master_namespaces_with_problems",
           "Namespaces for which `meseta ps` shows a problem."},
          {}, static_cast<std::uint64_t>(troubled));
  std::uint64_t sealed = 0;
  for (const auto& [name, view] : namespaces_->views()) {
    for (const auto& service : view->services) sealed += service->needs_key ? 1 : 0;
  }
  out.add({"master/services_with_secrets", "master_services_with_secrets",
           "Services and jobs that can be restored from a backup only with the secrets key."},
          {}, sealed);
}

Result<void> LocalMaster::run(std::function<void(Epoch)> elected) {
  elected_ = std::move(elected);
  if (!options_.secrets_key.empty()) {
    const auto key = secrets_key_of(options_).read_or_create();
    if (!key) return refuse("--secrets-key: " + key.error().message);
  }
  readiness_ = std::make_unique<ReadinessWatch>(
      services_.reactor, services_.log, options_.store, secrets_key_of(options_),
      [this](std::uint32_t id) { candidate_->set_key(id); });
  if (usage_) {
    const auto ready = UsageFolder::prepare(options_.usage_dir);
    if (!ready) return refuse("--usage-dir: " + ready.error().message);
  }
  return election_.run(
      address_,
      {.elected =
           [this] {
             auto led = lead();
             if (!led) candidate_->writes()->record_failure(led.error().message);
             return led;
           },
       .deposed = [this] { step_down(); },
       .leader_changed = [this](const std::string& address) { candidate_->set_leader(address); },
       .prepare = [this](const Election::Mandate& mandate) { return prepare(mandate); },
       .should_defer = [this] { return candidate_->should_defer(); }});
}

std::function<void()> LocalMaster::prepare(const Election::Mandate& mandate) {
  claim_ = std::make_shared<Claim>(
      Claim{store_.registry(mandate), mandate.lock, services_.reactor.clock().now()});
  return [claim = claim_, folder = options_.work, wanted = options_.cluster_id] {
    claim->content = claim->registry->claim({wanted, read_identity(folder), claim->begun});
  };
}

Result<Election::Tenure> LocalMaster::lead() {
  auto [registry, lock, begun, content] = std::move(*std::exchange(claim_, nullptr));
  TRY(content);
  const auto watched = candidate_->writes()->on_claimed(registry, lock);
  TRY(endpoints_.settings().recover(registry, content->entries));
  if (gate_)
    TRY(gate_->keeper().become_leader(content->entries,
                                      watched_put(registry, candidate_->writes())));
  const Time now = services_.reactor.clock().now();
  registry_read_ = now - begun;
  // With an old registry format, a master of an earlier release can still take over. It would not
  // understand ids that include a cluster id, so use plain ids.
  const bool plain_ids = content->encoding < kClusterIdsEncoding;
  if (content->encoding < kEncoding) {
    services_.log.write(LogLevel::Warning, "registry_of_earlier_release",
                        {{"file", registry->path()}, {"upgrade_with", "--upgrade-registry"}});
  }
  if (overrides_rate_limits(content->records, options_.policy.rate_limits)) {
    services_.log.write(
        LogLevel::Warning, "flag_without_effect",
        {{"flag", "--rate-limits"},
         {"why",
          "different rate limits are already stored; replace them with `meseta rate-limits set`"}});
  }
  endpoints_.changes().set_registry_encoding(content->encoding);
  api::restore_priorities(content->records);
  store_.claimed(*content);
  const auto [cluster, epoch] = content->identity;
  services_.store.add_node(node_, candidate_->alone() ? registry : watched);
  services_.store.set_leader(node_, epoch, [this] { return election_.has_valid_lease(); });
  namespaces_->begin(*content, watched_put(registry, candidate_->writes()),
                     secrets_key_of(options_));
  services_.reactor.loop().post(
      node_, Elected{epoch, std::move(content->records), cluster, plain_ids}, now);
  deposed_ = false;
  if (v0_) v0_->become_leader();
  endpoints_.settings().send_whitelist();
  elected_(epoch);
  // Use no lease while a master of an earlier release can take over. Such a master knows nothing of
  // leases, and only opens the original registry file.
  return plain_ids ? Election::Tenure::UntilExit : Election::Tenure::Lease;
}

// Ends this master's leadership. The Deposed event goes before all queued events, because another
// master may already lead. If the Elected event is still queued, Deposed goes after it instead.
void LocalMaster::step_down() {
  services_.reactor.loop().post(node_, Deposed{},
                                master_.leading() ? Time{} : services_.reactor.clock().now());
  services_.reactor.schedule_turn();
  namespaces_->end();
  if (gate_) gate_->keeper().step_down();
  if (v0_) v0_->step_down();
  services_.store.remove_node(node_);
  claim_.reset();
  deposed_ = true;
}

bool LocalMaster::redirect(const accounts::Route& route, const HttpRequest& request,
                           const std::shared_ptr<HttpExchange>& exchange) {
  if (!election_.has_valid_lease()) election_.resign();
  // Let the engine handle the Deposed event first. The request may have waited while this process
  // hung, and may be served before the next turn of the event loop.
  for (bool due = true; due && deposed_ && master_.leading();)
    due = services_.reactor.loop().step();
  if (master_.leading() || !route.needs_leader) return false;
  if (route.handler == accounts::Handler::Peers && AgentEndpoint::is_from_agent(request) &&
      !access_.refusal(accounts::RequiredRight::Agent, request))
    candidate_->note_agent_probe(request.parameter("process"));
  exchange->answer(
      redirect_to_leader(request, candidate_->other_leader(), candidate_->why_no_leader()));
  return true;
}

HttpResponse LocalMaster::report_page(const accounts::Route& route,
                                      const HttpRequest& request) const {
  const Subject reader = subject_of(request);
  if (route.path == "/masters") return candidate_->page();
  if (route.path == "/abilities") return reports_->abilities_page(request, reader);
  // Conditions can reveal flags and their values, so they need the right to view flags.
  if (!master_.authorizer().permits(reader, Action::ViewFlags, {}))
    return refused(
        403, "Not authorized to view the conditions; this requires the view_flags permission");
  return reports_->conditions_page(address_);
}

bool LocalMaster::handle(const accounts::Route& route, const HttpRequest& request,
                         const std::shared_ptr<HttpExchange>& exchange) {
  const std::string_view path = accounts::canonical_path(request.path);
  switch (route.handler) {
    case accounts::Handler::Peers:
      return endpoints_.agents().handle(request, exchange), true;
    case accounts::Handler::Services:
      return services_api_->handle(path, request, exchange), true;
    case accounts::Handler::Accounts:
      return gate_ && gate_->handle(path, request, exchange);
    case accounts::Handler::Reports:
      exchange->answer(with_callback(report_page(route, request), ScriptCallback(request)));
      return true;
    default:
      return endpoints_.handle(route, request, exchange);
  }
}

}  // namespace meseta
