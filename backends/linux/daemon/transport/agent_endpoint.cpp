#include "backends/linux/daemon/transport/agent_endpoint.hpp"

#include <utility>

#include "backends/linux/daemon/transport/peer_session.hpp"
#include "backends/linux/daemon/transport/side_messages.hpp"
#include "backends/linux/io/os/secret.hpp"

namespace meseta {

namespace {

// Returns the identity of an agent in a cluster without accounts. It includes the principal, so
// that a client with another principal cannot lock an agent out by claiming its id.
std::string identity_of_agent(const std::string& principal, const std::string& id) {
  return "the agent " + id + (principal.empty() ? "" : " of " + principal);
}

}  // namespace

// A process that asks for a session. `claim.identity` is empty if the process has not named an
// agent id yet.
struct AgentEndpoint::Applicant {
  IdentityGuard::Claim claim;
  std::string principal;
  std::uint32_t encoding = kEncoding;
  bool is_old_release = false;

  [[nodiscard]] IdentityGuard::Claim claim_to(AgentId id) const {
    IdentityGuard::Claim id_claim = claim;
    id_claim.identity = identity_of_agent(principal, to_string(id));
    return id_claim;
  }
};

// A RemoteAgent represents one agent process across all its sessions. The sessions and the ping
// timer hold references that keep it alive.
class AgentEndpoint::RemoteAgent final : public RemotePeer,
                                         public std::enable_shared_from_this<RemoteAgent> {
 public:
  RemoteAgent(Reactor& reactor, SessionRouter& router, EventLog& log)
      : reactor_(reactor), router_(router), log_(log), node_(router.add_peer(*this)) {}

  [[nodiscard]] NodeId node() const { return node_; }

  [[nodiscard]] std::shared_ptr<PeerSession> latest_session() const {
    return latest_session_.lock();
  }

  void connect(std::shared_ptr<FrameStream> stream, AgentEndpoint& endpoint,
               const Applicant& applicant) {
    const std::string& principal = applicant.principal;
    const auto own = std::make_shared<std::weak_ptr<PeerSession>>();
    PeerSession::Remote remote{.role = PeerRole::Agent,
                               .node = node_,
                               .principal = Text(principal),
                               .encoding = applicant.encoding,
                               .accepts_frame = [self = shared_from_this(), &endpoint] {
                                 self->answered();
                                 return endpoint.master_.leading();
                               }};
    if (endpoint.guard_.check) {
      remote.on_registered = std::bind_front(endpoint.guard_.registered, principal);
      remote.may_register = [&endpoint, principal](const RegisterAgent& greeting) {
        const Result<void> valid = endpoint.guard_.check(principal, greeting);
        if (valid) return true;
        endpoint.log_.write(LogLevel::Warning, "machine_refused",
                            {{"principal", principal}, {"why", valid.error().message}});
        return false;
      };
    } else if (applicant.claim.identity.empty()) {
      remote.may_register = [&endpoint, applicant](const RegisterAgent& greeting) {
        return !greeting.agent.cluster.valid() ||
               endpoint.identities_.admits_now(applicant.claim_to(greeting.agent));
      };
      remote.on_registered = [&endpoint, own, applicant](AgentId id) {
        const IdentityGuard::Claim claim = applicant.claim_to(id);
        // Defer this, because hold() may end an earlier session. That causes a new event, and the
        // master is still handling the current one.
        endpoint.reactor_.post([&endpoint, own, claim] {
          const auto session = own->lock();
          if (session && session->is_open()) endpoint.identities_.hold(claim, session);
        });
      };
    }
    remote.on_network = [&endpoint, own, node = node_](std::string_view message) {
      if (endpoint.network_) endpoint.network_(node, own->lock(), message);
    };
    if (endpoint.side_ != nullptr)
      remote.on_side = std::bind_front(&SideMessages::deliver_to_master, endpoint.side_, node_);
    const auto session = std::make_shared<PeerSession>(reactor_, router_, log_, std::move(stream),
                                                       std::move(remote));
    *own = session;
    if (!applicant.claim.identity.empty()) endpoint.identities_.hold(applicant.claim, session);
    // Clear the old reason for being degraded. If it still applies, the agent sends it again in the
    // new session.
    router_.set_problem(node_, {});
    session->begin(router_.accept(*session, node_, endpoint.node_));
    if (!endpoint.notice_.empty()) session->send_notice(endpoint.notice_);
    latest_session_ = session;
  }

  // A master never dials an agent, because only agents open sessions.
  void dial(NodeId from) override { router_.unreachable(from, node_); }

  void watch(NodeId from, Duration interval, std::uint32_t misses_max) override {
    watcher_ = from;
    interval_ = interval;
    misses_max_ = misses_max;
    misses_ = 0;
    answered_at_ = reactor_.clock().now();
    // Spread the first pings over an interval. Pinging at once all agents that registered together
    // would stall the master.
    constexpr std::int64_t kPhases = 256;
    ping(++watch_, interval + interval / kPhases * (node_.value % kPhases));
  }
  void unwatch() override { ++watch_; }

 private:
  void ping(std::uint64_t watch, Duration next) {
    if (watch != watch_) return;
    if (misses_++ == misses_max_) {
      reactor_.loop().post(watcher_, PeerSilent{node_, answered_at_}, reactor_.clock().now());
      reactor_.schedule_turn();
    }
    if (const auto session = latest_session_.lock()) session->ping();
    reactor_.after(next,
                   [self = shared_from_this(), watch] { self->ping(watch, self->interval_); });
  }

  void answered() {
    answered_at_ = reactor_.clock().now();
    if (std::exchange(misses_, 0) <= misses_max_) return;
    reactor_.loop().post(watcher_, PeerBack{node_}, answered_at_);
    reactor_.schedule_turn();
  }

  Reactor& reactor_;
  SessionRouter& router_;
  EventLog& log_;
  NodeId node_;
  std::weak_ptr<PeerSession> latest_session_;
  NodeId watcher_;
  Duration interval_;
  std::uint32_t misses_max_ = UINT32_MAX;
  // The number of consecutive pings without an answer, including the ping that was sent last.
  std::uint32_t misses_ = 0;
  // The number of the current watch. A ping timer from an earlier watch stops when it sees a
  // different number.
  std::uint64_t watch_ = 0;
  // The time of the agent's last frame, or the start of the watch if there has been none.
  Time answered_at_;
};

AgentEndpoint::AgentEndpoint(Reactor& reactor, SessionRouter& router, EventLog& log,
                             const Master& master, NodeId node)
    : reactor_(reactor), router_(router), log_(log), master_(master), node_(node) {}

AgentEndpoint::~AgentEndpoint() = default;

void AgentEndpoint::handle(const HttpRequest& request,
                           const std::shared_ptr<HttpExchange>& exchange) {
  if (!request.parameter("probe").empty()) return exchange->answer({.status = 204});
  const std::string process = request.parameter("process");
  if (request.header("Upgrade") != "meseta" || process.empty()) {
    return exchange->answer(refused(400,
                                    "This endpoint is only for agents: expected the header "
                                    "`Upgrade: meseta` and the parameter `process`"));
  }
  const std::string version = request.parameter("version");
  const auto encoding = encoding_of_peer(version);
  if (!encoding) {
    return exchange->answer(refused(
        409, "The agent's protocol version is '" + version + "'; expected " + peer_version() +
                 ", which this master uses, or the version of the previous release"));
  }
  Applicant applicant{.claim = {.process = process,
                                .address = request.peer_ip,
                                .doubt = doubt_named(request.parameter("doubt"))},
                      .principal = request.principal.value_or(""),
                      .encoding = *encoding,
                      .is_old_release = request.parameter("fields").empty()};
  constexpr std::size_t kIdBytesMax = 64;
  const std::string id = request.parameter("agent").substr(0, kIdBytesMax);
  if (!guard_.check && id.empty()) return accept(applicant, exchange);
  applicant.claim.identity =
      guard_.check ? applicant.principal : identity_of_agent(applicant.principal, id);
  identities_.check(applicant.claim, exchange, [=, this] { accept(applicant, exchange); });
}

void AgentEndpoint::accept(const Applicant& applicant,
                           const std::shared_ptr<HttpExchange>& exchange) {
  if (agents_.size() >= agents_max_) forget_unused();
  std::shared_ptr<RemoteAgent>& agent = agents_[applicant.claim.process];
  // The master ignores a node that is older than its agent's current node. So a process that takes
  // its identity back from a clone needs a new node. The router still refers to the old
  // RemoteAgent, which is therefore kept under a random name until forget_unused() removes it.
  if (agent && identities_.is_held_by_other(applicant.claim))
    agents_[new_secret()] = std::exchange(agent, nullptr);
  if (!agent) agent = std::make_shared<RemoteAgent>(reactor_, router_, log_);
  by_node_[agent->node()] = agent.get();
  if (applicant.is_old_release) old_release_.insert(agent->node());
  exchange->upgrade([this, agent, applicant](std::shared_ptr<FrameStream> stream) {
    agent->connect(std::move(stream), *this, applicant);
  });
}

void AgentEndpoint::announce(const std::string& notice) {
  if (std::exchange(notice_, notice) == notice) return;
  for (const auto& [process, agent] : agents_) {
    if (const auto session = agent->latest_session()) session->send_notice(notice);
  }
}

void AgentEndpoint::carry_side_messages(SideMessages& side) {
  side_ = &side;
  side.set_agent_sender([this](NodeId node, std::string_view frame) {
    const auto agent = by_node_.find(node);
    if (agent == by_node_.end()) return;
    if (const auto session = agent->second->latest_session()) session->send_side(frame);
  });
}

void AgentEndpoint::disconnect(const std::string& principal) {
  for (const auto& [process, agent] : agents_) {
    const auto session = agent->latest_session();
    if (session && session->principal().view() == principal) session->abort();
  }
}

bool AgentEndpoint::is_from_agent(const HttpRequest& request) {
  return !request.parameter("process").empty() && encoding_of_peer(request.parameter("version"));
}

bool AgentEndpoint::has_session(const HttpRequest& request) const {
  const auto agent = agents_.find(request.parameter("process"));
  return agent != agents_.end() && agent->second->latest_session() != nullptr;
}

bool AgentEndpoint::is_old_release(AgentId agent) const {
  const Slot slot = master_.agents().find(agent);
  return slot != kNoSlot && old_release_.contains(master_.agents()[slot].node);
}

void AgentEndpoint::forget_unused() {
  std::erase_if(agents_, [this](const auto& known) {
    const auto& [process, agent] = known;
    // Look the agent up by its node, because an agent that has not received its id yet can be
    // recognized in no other way.
    if (agent.use_count() > 1 || master_.agents().by_node.contains(agent->node())) return false;
    old_release_.erase(agent->node());
    by_node_.erase(agent->node());
    router_.remove_peer(agent->node());
    return true;
  });
  agents_max_ = 2 * agents_.size() + kKnownProcessesMin;
}

}  // namespace meseta
