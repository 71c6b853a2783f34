#include "backends/linux/daemon/local_master.hpp"

#include <arpa/inet.h>

#include <memory>
#include <utility>

#include "backends/linux/net/redirect.hpp"
#include "backends/linux/store/cluster_identity.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

api::MasterAddress api_address(const DaemonInfo& info) {
  in_addr address{};
  inet_pton(AF_INET, info.ip.c_str(), &address);
  return {.id = info.id,
          .hostname = info.hostname,
          .ip = address.s_addr,
          .port = info.port,
          .domain = info.domain};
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
      node_(services.reactor.loop().add(master)),
      schedulers_(services.reactor, services.router, services.log, agents_, master, node_,
                  api_address(pages.info()),
                  {.realm = "mesos-master-scheduler", .required = options.security.frameworks},
                  options.heartbeat_interval, pages.info().agent_number, options.hook.get()),
      changes_(services.reactor, services.router, services.log, master, node_),
      settings_(services.reactor, master, node_, changes_,
                {.folder = options.store.url.servers.empty() ? options.work : "",
                 .acl_admins = options.security.acl_admins}),
      operators_({services.reactor, master, changes_, settings_, daemon_calls,
                  Login{"mesos-master-readwrite", options.security.writers}},
                 {master, pages.chronicle(), pages.info(), api_address(pages.info()),
                  services.reactor.clock().now(), options.heartbeat_interval,
                  options.event_stream_timeout}),
      agents_(services.reactor, services.router, services.log, master, node_,
              {.realm = "mesos-master-agent", .required = options.security.agents}),
      web_(daemon_calls.logins().readers, WebFiles(services.reactor, options.webui_dir),
           AgentFiles(services.reactor, master, pages, options.security.caller.tls)) {
  pages.chronicle().follow_news(master);
  services_.store.on_step_down([this](NodeId) { election_.resign(); });
  services_.reactor.before_turns([this] {
    if (!election_.holds()) election_.resign();
  });
  services_.reactor.loop().post(node_, Boot{.role = Boot::Role::Master},
                                services_.reactor.clock().now());
  if (!options.whitelist) return;
  whitelist_ = std::make_unique<WhitelistWatch>(
      services_.reactor, services_.log,
      [this](const std::vector<Text>& hostnames) { settings_.configure_whitelist(hostnames); },
      WhitelistWatch::Options{
          .read = options.whitelist,
          .known = options.policy.allocator.whitelist.value_or(std::vector<Text>())});
}

MasterStatus LocalMaster::status() const {
  return {.knows_leader = master_.leading() || !leader_.empty(),
          .registry_read = registry_read_,
          .subscribers = operators_.subscribers(),
          .reaches_store = election_.reaches_store()};
}

Result<void> LocalMaster::run(std::function<void(Epoch)> elected) {
  elected_ = std::move(elected);
  return election_.run(
      address_, {.elected = [this] { return lead(); },
                 .deposed = [this] { step_down(); },
                 .leader_is = [this](const std::string& address) { leader_ = address; },
                 .prepare = [this](const Election::Mandate& mandate) { return prepare(mandate); }});
}

std::function<void()> LocalMaster::prepare(const Election::Mandate& mandate) {
  claim_ =
      std::make_shared<Claim>(Claim{store_.registry(mandate), services_.reactor.clock().now()});
  return [claim = claim_, folder = options_.work, wanted = options_.cluster_id] {
    claim->content = claim->registry->claim({wanted, read_identity(folder), claim->begun});
  };
}

Result<Election::Tenure> LocalMaster::lead() {
  auto [registry, begun, content] = std::move(*std::exchange(claim_, nullptr));
  TRY(content);
  TRY(settings_.recover(registry, content->entries));
  const Time now = services_.reactor.clock().now();
  registry_read_ = now - begun;
  // A master of an earlier release can still take over, and would not know ids with a cluster.
  const bool plain_ids = content->encoding < kClusterIdsEncoding;
  if (plain_ids) {
    services_.log.write(LogLevel::Warning, "registry_of_earlier_release",
                        {{"file", registry->path()}, {"upgrade_with", "--upgrade-registry"}});
  }
  store_.claimed(*content);
  const auto [cluster, epoch] = content->identity;
  services_.store.join(node_, registry);
  services_.store.elect(node_, epoch, [this] { return election_.holds(); });
  services_.reactor.loop().post(
      node_, Elected{epoch, std::move(content->records), cluster, plain_ids}, now);
  settings_.send_whitelist();
  elected_(epoch);
  // A master of an earlier release knows only the first registry and no leases.
  return plain_ids ? Election::Tenure::UntilItEnds : Election::Tenure::Lease;
}

// Before all other events, as another master may lead already.
void LocalMaster::step_down() {
  services_.reactor.loop().post(node_, Deposed{}, {});
  services_.reactor.turn();
  services_.store.leave(node_);
  claim_.reset();
}

bool LocalMaster::redirect(const HttpRequest& request,
                           const std::shared_ptr<HttpExchange>& exchange) const {
  if (master_.leading() || is_own_page(request.path)) return false;
  exchange->answer(redirect_to_leader(request, leader_, election_.obstacle()));
  return true;
}

std::optional<HttpResponse> LocalMaster::refusal(const HttpRequest& head) const {
  return schedulers_.refusal(head);
}

bool LocalMaster::handle(std::string_view path, const HttpRequest& request,
                         const std::shared_ptr<HttpExchange>& exchange) {
  if (path == "/api/v1/scheduler") return schedulers_.handle(request, exchange), true;
  if (path == "/peer") return agents_.handle(request, exchange), true;
  return web_.handle(request, exchange) || operators_.handle(path, request, exchange);
}

}  // namespace meseta
