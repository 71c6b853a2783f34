#include "backends/linux/daemon/process/daemon.hpp"

#include <unistd.h>

#include <algorithm>
#include <boost/algorithm/string/join.hpp>
#include <filesystem>
#include <system_error>
#include <utility>

#include "api/error_texts.hpp"
#include "backends/linux/containers/isolators/network/port_mapping/requirements.hpp"
#include "backends/linux/containers/launcher/cgroup_delegation.hpp"
#include "backends/linux/containers/private_network/agent_network.hpp"
#include "backends/linux/daemon/accounts/agent_gate.hpp"
#include "backends/linux/daemon/accounts/master_gate.hpp"
#include "backends/linux/daemon/libprocess/http_messenger.hpp"
#include "backends/linux/daemon/log/request_log.hpp"
#include "backends/linux/daemon/metrics/service_metrics.hpp"
#include "backends/linux/daemon/process/agent_reporter.hpp"
#include "backends/linux/daemon/process/daemon_address.hpp"
#include "backends/linux/daemon/process/departure.hpp"
#include "backends/linux/daemon/process/executor_socket.hpp"
#include "backends/linux/daemon/process/identity_keeper.hpp"
#include "backends/linux/daemon/process/network_link.hpp"
#include "backends/linux/daemon/process/path_answers.hpp"
#include "backends/linux/daemon/process/volume_transfers.hpp"
#include "backends/linux/io/net/address.hpp"
#include "backends/linux/io/os/machine.hpp"
#include "backends/linux/io/os/secret.hpp"
#include "backends/linux/services/master/services_endpoint.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

MasterOptions policy_of(const DaemonOptions& options) {
  MasterOptions policy = options.policy;
  policy.text_matchers = std::make_shared<Re2Matchers>(options.regexes);
  if (options.standby) policy.handover_grace = options.leader_timeout;
  if (!options.store.url.servers.empty()) policy.handover_grace = options.store.session_timeout;
  return policy;
}

// Returns true if the request is from an agent or a framework that opens a long-lived connection.
bool opens_session(const accounts::Route& route, const HttpRequest& request) {
  if (route.handler == accounts::Handler::Peers) return !request.header("Upgrade").empty();
  return route.handler == accounts::Handler::Schedulers &&
         request.header("Mesos-Stream-Id").empty();
}

DaemonInfo::Team team_of(const Security& security, const Subject& reader) {
  const auto known = security.accounts ? security.accounts->get() : security.teams;
  if (!known || !reader.principal) return nullptr;
  const auto found = known->all.find(reader.principal->view());
  const bool is_team =
      found != known->all.end() && found->second->rights.role == accounts::Role::Team;
  return is_team ? found->second : nullptr;
}

// Returns true if the ACLs of this process alone decide which clients can launch tasks.
bool decided_by_acls(const DaemonOptions& options) {
  return options.master.empty() && !options.policy.authorization_policy;
}

// Configures the network/port_mapping isolator. With it, the agent assigns its ephemeral ports to
// containers itself, so these ports are removed from the offered resources.
Result<void> set_port_mapping(DaemonOptions& options) {
  if (options.isolation.find("network/port_mapping") == std::string::npos) return {};
  Resources offered;
  Ranges ephemeral;
  options.resources.for_each([&](const Resource& resource) {
    if (resource.name == KnownName::EphemeralPorts) return ephemeral.add(resource.ranges);
    offered.add(resource);
  });
  PortMappingOptions& mapping = options.containers.port_mapping;
  mapping.ports = offered.ports().list();
  mapping.ephemeral_ports = ephemeral.list();
  mapping.cpus_milli = offered.scalars().get(KnownName::Cpus).milli * options.agents;
  options.resources = offered;
  return port_mapping::set_automatic_rates(mapping);
}

void set_watched_ports(DaemonOptions& options) {
  PortWatchOptions& watch = options.containers.port_watch;
  if (!watch.agent_ports_only) return;
  const Resources& given = options.resources;
  watch.agent_ports = (given.empty() ? machine_resources(options.work, 1) : given).ports().list();
}

void set_cgroup_home(DaemonOptions& options) {
  IsolationOptions& containers = options.containers;
  if (geteuid() != 0 || (options.isolation.empty() && containers.containerizers.empty())) return;
  if (auto home = find_cgroup_home(containers.cgroups_root)) {
    containers.cgroup_home = *std::move(home);
  } else {
    EventLog(options.log_level)
        .write(LogLevel::Warning, "cgroups_not_delegated", {{"why", home.error().message}});
  }
}

// Warns if an agent's ACLs contain `run_tasks`. A Mesos agent applies that ACL to the tasks of
// frameworks too, but a Meseta agent does not.
void warn_of_task_acls(const DaemonOptions& options, EventLog& log) {
  const auto is_for_tasks = [](const Acl& acl) { return acl.action == Action::RunTasks; };
  if (options.master.empty() || std::ranges::none_of(options.policy.acls.list, is_for_tasks))
    return;
  log.write(LogLevel::Warning, "acls_not_for_tasks",
            {{"why",
              "run_tasks in an agent's --acls restricts only that agent's operator API; to "
              "restrict framework tasks, put run_tasks in the masters' --acls"}});
}

void warn_of_teams(const DaemonOptions& options, EventLog& log) {
  const Security& security = options.security;
  if (!options.master.empty() || !security.can_authenticate() || security.teams ||
      security.accounts || security.any_secret) {
    return;
  }
  log.write(LogLevel::Warning, "teams_not_apart",
            {{"why",
              "any principal that may start a task can access the machines and other principals' "
              "secrets; limit the principals with --teams, or trust all of them with --teams {}"}});
}

}  // namespace

Daemon::Daemon(Options options, const Containerizers::Factory& containerizers)
    : options_(std::move(options)),
      messenger_(std::make_unique<HttpMessenger>(reactor_, log_, options_.v0,
                                                 options_.security.caller.tls)),
      master_(policy_of(options_)),
      agents_(services(), options_, containerizers,
              [this](const ContainerEvent& event) { engine_observer_.container_step(event); }),
      authenticator_(reactor_, options_.security.credentials, options_.security.credentials_file),
      access_(options_.security,
              options_.master.empty() ? accounts::Server::Master : accounts::Server::Agent),
      pages_(reactor_, log_, master_, agents_.agents(), agents_.launcher()),
      daemon_calls_(reactor_, pages_, master_.authorizer(), access_),
      agent_api_({reactor_, log_, agents_.launcher(), agents_.executors(), master_.authorizer(),
                  daemon_calls_, pages_.info(), options_.security,
                  decided_by_acls(options_) ? &master_.options().acls : nullptr,
                  options_.master.empty()}),
      http_(
          reactor_,
          [this](const HttpRequest& request, const std::shared_ptr<HttpExchange>& exchange) {
            if (const auto message = MessageHead::of(request)) {
              return messenger_->handle(*message, request, exchange);
            }
            serve(request, track_streams(request, logged(log_, request, exchange)));
          },
          {.connections = connections_max(options_)},
          [this](HttpRequest& head, const std::function<void(HttpServer::Admission)>& decided) {
            authenticate(head, decided);
          }) {
  reactor_.loop().attach(agents_.transport(), store_, agents_.launcher());
  store_.on_failure([this](const std::string& path, const std::string& why) {
    log_.write(LogLevel::Error, "records_not_stored", {{"file", path}, {"why", why}});
  });
}

Daemon::~Daemon() {
  if (master_store_) master_store_->leave();
}

Result<std::unique_ptr<Daemon>> Daemon::start(Options options) {
  raise_file_limit();  // Each task and each client needs file descriptors.
  TRY(set_port_mapping(options));
  set_watched_ports(options);
  set_cgroup_home(options);
  TRY(set_executor_socket(options));
  options.containers.private_network = std::make_shared<AgentNetwork>();
  auto containerizers = Containerizers::make(options.containerizers, options.isolation,
                                             options.containers, options.docker);
  TRY(containerizers);
  TRY(Containerizers::check_programs(options.containerizers, options.init));
  std::unique_ptr<Daemon> daemon(new Daemon(std::move(options), *containerizers));
  TRY(daemon->initialize());
  return daemon;
}

DaemonServices Daemon::services() {
  return {reactor_, router_, store_, log_, options_.v0.enabled ? messenger_.get() : nullptr, side_};
}

Result<void> Daemon::initialize() {
  TRY(lock_folder());
  TRY(listen());
  TRY(add_master());
  TRY(add_gate());
  TRY(add_agents());
  warn_of_task_acls(options_, log_);
  warn_of_teams(options_, log_);
  if (options_.security.teams && options_.security.credentials_file)
    disconnect_removed_principals(options_.security.credentials_file->get());
  TRY(add_frameworks());
  if (local_master_) return local_master_->run([this](Epoch epoch) { announce_leader(epoch); });
  announce_leader(RemoteMaster::kEpoch);
  return {};
}

// Locks the work folder, so that no other process uses it. A standby master does not fail if the
// folder is locked, but waits for the lock later.
Result<void> Daemon::lock_folder() {
  std::error_code error;
  std::filesystem::create_directories(options_.work, error);
  if (error) return refuse(options_.work + ": " + error.message());
  // Make the path absolute, because tasks start in other working directories.
  options_.work = std::filesystem::absolute(options_.work, error).string();
  if (options_.master.empty()) {
    auto store = MasterStore::open(reactor_, log_, options_);
    TRY(store);
    master_store_ = *std::move(store);
    return {};
  }
  auto lock = lock_work(options_.work);
  TRY(lock);
  lock_ = *std::move(lock);
  return {};
}

Result<void> Daemon::listen() {
  const auto port = http_.listen(options_.ip, options_.port, options_.security.caller.tls);
  TRY(port);
  options_.port = *port;
  messenger_->set_address({.ip = parse_ipv4(options_.ip).value_or(0),
                           .port = *port,
                           .advertised_ip = parse_ipv4(options_.advertise_ip).value_or(0),
                           .advertised_port = options_.advertise_port});
  sites_ = sites_of(options_, *port, options_.master);
  if (!options_.socket_file.empty()) {
    TRY(http_.listen_at(options_.socket_file));
    if (options_.executor_socket) TRY(open_socket_to_all_users(options_.socket_file));
  }
  log_.write(LogLevel::Info, "started",
             {{"ip", options_.ip}, {"port", std::to_string(*port)}, {"work_dir", options_.work}});
  pages_.set_info(
      {.id = new_secret(),
       .hostname = master_name(options_),
       .ip = advertised_ip(options_),
       .port = advertised_port(options_),
       .agent_hostname = agent_name(options_),
       .cluster = options_.cluster,
       .master = options_.master,
       .flags = options_.flags,
       .domain = options_.domain.str(),
       .agent_number = [this](AgentId id) { return agents_.number_of(id); },
       .master_status = [this] { return local_master_->status(); },
       .agent_status = [this] { return agents_.status(); },
       .task_changes = [this](
                           NodeId agent,
                           const TaskId& task) { return agents_.task_changes().of(agent, task); },
       .degraded_reason = [this](NodeId agent) { return router_.problem(agent); },
       .volumes = agents_.volumes(),
       .security_metrics =
           [this](MetricWriter& out) {
             security_watch_.write(out);
             limit_watch_.write(out);
             write_daemon_conditions(out);
             messenger_->write_metrics(out);
             if (local_master_) local_master_->write_upkeep_metrics(out);
             if (network_link_) network_link_->write(out);
           },
       .subscribers_max = options_.subscribers_max,
       .completed_executors_max = options_.completed_executors_max,
       .roles = options_.roles,
       .admits_subscriber = std::bind_front(&HttpServer::admits_observer, &http_),
       .team_of = [this](const Subject& reader) { return team_of(options_.security, reader); }});
  return {};
}

Result<void> Daemon::add_master() {
  Observer& observer = pages_.agent_observer(pending_updates_);
  reactor_.loop().dispatcher().observe(&observer);
  if (master_store_) {
    reactor_.loop().dispatcher().observe(&pages_.add_master(observer));
    local_master_ = std::make_unique<LocalMaster>(services(), options_, master_, *master_store_,
                                                  pages_, daemon_calls_);
    master_node_ = local_master_->node();
    return {};
  }
  const bool by_store = is_store_url(options_.master);
  auto addresses = by_store ? std::vector<std::string>() : parse_addresses(options_.master);
  TRY(addresses);
  remote_master_ =
      std::make_unique<RemoteMaster>(reactor_, router_, log_, *std::move(addresses),
                                     options_.security.caller, options_.master_silence_timeout);
  master_node_ = remote_master_->node();
  remote_master_->carry_side_messages(side_);
  if (!by_store) return {};
  return remote_master_->watch_store(options_.store,
                                     [this](const std::vector<std::string>& masters) {
                                       DaemonInfo info = pages_.info();
                                       info.master = boost::join(masters, ",");
                                       sites_ = sites_of(options_, port(), info.master);
                                       pages_.set_info(std::move(info));
                                     });
}

Result<void> Daemon::add_gate() {
  if (options_.security.machine_folder.empty()) return {};
  if (local_master_) {
    TRY(local_master_->add_accounts());
    gate_ = local_master_->gate();
    return {};
  }
  const accounts::MachineFolder folder(options_.security.machine_folder);
  const auto record = folder.record();
  TRY(record);
  const auto authority = folder.read("ca.pem");
  TRY(authority);
  agent_gate_ = std::make_unique<accounts::AgentGate>(accounts::AgentGate::Options{
      reactor_, log_, *remote_master_, folder, *record, *authority, options_.security.caller});
  gate_ = agent_gate_.get();
  return {};
}

Result<void> Daemon::add_agents() {
  if (!options_.infos.empty()) options_.agents = static_cast<std::uint32_t>(options_.infos.size());
  if (options_.resources.empty() && options_.infos.empty() && options_.agents > 0) {
    options_.resources = machine_resources(options_.work, options_.agents);
    if (options_.default_role != "*") {
      options_.resources =
          options_.resources.push_reservation({.role = Text(options_.default_role)});
    }
  }
  std::vector<std::string> folders;
  for (std::uint32_t i = 0; i < options_.agents; ++i) {
    const auto folder = agents_.add(pages_.info());
    TRY(folder);
    pages_.add_agent(*folder, agents_.nodes().back());
    agent_api_.add(agents_.nodes().back(), *agents_.agents().back(), *folder);
    if (!transfers_) {
      answer_path_questions(services().reactor, services().side);
      transfers_ = std::make_unique<VolumeTransfers>(
          services(), std::filesystem::path(options_.init).replace_filename("meseta-archive"),
          options_.security.caller.tls);
    }
    transfers_->add(agents_.nodes().back(), *agents_.agents().back(), *folder);
    folders.push_back(*folder);
  }
  if (!folders.empty()) {
    network_link_ = std::make_unique<NetworkLink>(NetworkLink::Parts{
        reactor_, log_, options_, agents_.nodes(),
        local_master_ ? &local_master_->network() : nullptr, remote_master_.get()});
    reporter_ = std::make_unique<AgentReporter>(services(), options_, agents_);
    if (remote_master_)
      identity_ = std::make_unique<IdentityKeeper>(services(), options_, agents_, *remote_master_);
  }
  // Watch container networks even without a network isolator, because containers that an earlier
  // process has started can still have networks.
  if (!options_.launcher && geteuid() == 0) {
    networks_.start(std::move(folders), !options_.containers.cni.config_folder.empty());
  }
  return {};
}

// Adds the frameworks that run in this process. They store their ids, but the ids are never read
// back: each process starts its frameworks as new ones.
Result<void> Daemon::add_frameworks() {
  if (options_.frameworks.empty()) return {};
  auto opened = RecordLog::open(options_.work + "/frameworks.db");
  TRY(opened);
  const std::shared_ptr<RecordLog> log = *std::move(opened);
  for (Component* const framework : options_.frameworks) {
    const auto index = static_cast<std::uint32_t>(framework_nodes_.size());
    const NodeId node = framework_nodes_.emplace_back(reactor_.loop().add(*framework));
    store_.add_node(node, log);
    reactor_.loop().post(node, Boot{Boot::Role::Scheduler, index, 0, {}}, reactor_.clock().now());
  }
  return {};
}

void Daemon::announce_leader(Epoch epoch) {
  const auto announce_to = [&](const std::vector<NodeId>& nodes) {
    for (const NodeId node : nodes) {
      reactor_.loop().post(node, LeaderIs{master_node_, epoch}, reactor_.clock().now());
    }
  };
  announce_to(agents_.nodes());
  announce_to(framework_nodes_);
  reactor_.schedule_turn();
}

std::shared_ptr<HttpExchange> Daemon::track_streams(const HttpRequest& request,
                                                    std::shared_ptr<HttpExchange> exchange) {
  if (gate_ != nullptr) return gate_->streams().watched(request.login, std::move(exchange));
  if (!options_.security.teams) return exchange;
  return streams_.watched(request.principal.value_or(""), std::move(exchange));
}

// Closes the streams and agent sessions of principals that were removed from the credentials file,
// and repeats each second. A principal whose secret has only changed keeps its streams, because
// otherwise each change of secrets would disconnect frameworks.
void Daemon::disconnect_removed_principals(const std::shared_ptr<const Credentials>& before) {
  const auto now = options_.security.credentials_file->get();
  if (now != before) {
    for (const std::string& principal : before->principals()) {
      if (now->stored_secret(principal)) continue;
      streams_.close_revoked([&](const std::string& login) { return login == principal; });
      if (local_master_) local_master_->disconnect_agents(principal);
    }
  }
  reactor_.after(seconds(1), [this, now] { disconnect_removed_principals(now); });
}

void Daemon::authenticate(HttpRequest& head,
                          const std::function<void(HttpServer::Admission)>& decided) {
  if (head.path.find('%') != std::string::npos) head.path = accounts::decode_path(head.path);
  const accounts::Route* const route = &access_.route(head);
  if (head.by_socket_file && options_.executor_socket) {
    if (const auto refusal = restrict_to_executors(*route, head))
      return admit(*route, head, std::unexpected(*refusal), decided);
  }
  if (const auto refusal = sites_.refusal(head))
    return admit(*route, head, std::unexpected(*refusal), decided);
  if (const auto message = MessageHead::of(head)) return decided(messenger_->admit(*message, head));
  if (transfers_ && route->handler == accounts::Handler::Transfers)
    return decided(transfers_->admission(head));
  head.from_known_page = sites_.knows_page(head);
  if (gate_ != nullptr) {
    const auto refusal =
        local_master_ ? local_master_->admit(*route, head) : gate_->admit(*route, head);
    if (refusal) return admit(*route, head, std::unexpected(*refusal), decided);
    return admit(*route, head, head.principal, decided);
  }
  authenticator_.identify(head, [=, this, &head](const Authenticator::Identity& identity) {
    const bool unknown = identity && !identity->has_value() && options_.security.authenticator;
    // Skip the authenticator module for routes that need no credential, so that a health probe does
    // not depend on the external server that the module calls.
    if (!unknown || route->get_right == accounts::RequiredRight::Nothing ||
        agents_.executors().has_valid_token(head))
      return admit(*route, head, identity, decided);
    module_authenticator_.identify(head, [=, this, &head](const Authenticator::Identity& found) {
      admit(*route, head, found, decided);
    });
  });
}

void Daemon::admit(const accounts::Route& route, HttpRequest& head,
                   const Authenticator::Identity& identity,
                   const std::function<void(HttpServer::Admission)>& decided) {
  HttpServer::Admission admission{.refusal = {}};
  if (identity) {
    head.principal = *identity;
    admission.refusal = refusal_for_team(route, head);
    if (!admission.refusal) admission = this->admission(route, head);
  } else {
    admission.refusal = identity.error();
  }
  if (admission.refusal) log_refusal(log_, head, *admission.refusal);
  decided(admission);
}

std::optional<HttpResponse> Daemon::refusal_for_team(const accounts::Route& route,
                                                     HttpRequest& head) const {
  const auto& teams = options_.security.teams;
  const accounts::Account* const team =
      teams && head.principal ? teams->find(*head.principal) : nullptr;
  if (team == nullptr) return std::nullopt;
  if (route.server == accounts::Server::Agent) {
    head.owners = std::make_shared<const accounts::Names>(1, team->principal);
    head.needs_private_network = team->rights.private_network;
  }
  if (route.admits(accounts::Role::Team)) return std::nullopt;
  return refused(403, "Not authorized: a principal listed in --teams may not use this route");
}

HttpServer::Admission Daemon::admission(const accounts::Route& route, const HttpRequest& head) {
  using accounts::Handler;
  if (route.handler == Handler::Executors && !head.local &&
      !agents_.executors().has_valid_token(head))
    return {.refusal = {}, .body_bytes_max = accounts::kShortBodyMax};
  if (route.handler == Handler::Calls) {
    if (auto of_agent = agent_api_.admission(head)) return *std::move(of_agent);
  }
  HttpServer::Admission admission = access_.admission(route, head);
  if (route.handler == Handler::Services && !admission.refusal)
    admission.refusal = ServicesEndpoint::refusal(accounts::canonical_path(head.path), head);
  return admission;
}

bool Daemon::admits_session(const accounts::Route& route, const HttpRequest& request) {
  const MasterEndpoints& endpoints = local_master_->endpoints();
  return http_.admits_session(endpoints.operators().subscribers(),
                              endpoints.replaces_session(route, request));
}

void Daemon::serve(const HttpRequest& request, const std::shared_ptr<HttpExchange>& exchange) {
  using accounts::Handler;
  const accounts::Route& route = access_.route(request);
  if (transfers_ && route.handler == Handler::Transfers)
    return transfers_->handle(request, exchange);
  if (local_master_ && local_master_->redirect(route, request, exchange)) return;
  if (auto no = access_.refusal(route, request)) return exchange->answer(*std::move(no));
  if (opens_session(route, request) && !admits_session(route, request)) {
    return exchange->answer(refused(
        503,
        std::string(api::kTooManyText) +
            " agents, frameworks and event streams are connected: the master accepts at most " +
            std::to_string(http_.connections_max()) +
            "; raise its --max-connections, or its open file limit"));
  }
  if (route.handler == Handler::Pages) return pages_.show(request, subject_of(request), exchange);
  if (route.handler == Handler::Executors) return agents_.executors().handle(request, exchange);
  if (route.handler == Handler::Calls && agent_api_.handle(request, exchange)) return;
  if (local_master_ && local_master_->handle(route, request, exchange)) return;
  exchange->answer(refused(404, "Unknown page: " + request.path));
}

void Daemon::run() {
  reactor_.run();
  log_.write(LogLevel::Info, "stopped", {});
}

bool Daemon::needs_restart() const { return agent_gate_ && agent_gate_->has_moved(); }

void Daemon::stop() { reactor_.stop(); }

void Daemon::stop_on_signal() {
  reactor_.when_signaled([this] { stop(); });
  if (!options_.master.empty()) leave_on_sigusr1(services(), agents_);
}

}  // namespace meseta
