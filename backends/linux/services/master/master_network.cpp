#include "backends/linux/services/master/master_network.hpp"

#include <netdb.h>
#include <netinet/in.h>

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "api/framework_codec.hpp"

namespace meseta {

namespace {

constexpr Duration kNetworkTick = seconds(1);
constexpr Duration kRegistrationPoll = milliseconds(50);

// Resolves HOST:PORT addresses to IP addresses and ports. It blocks on DNS, so call it in the
// background.
std::vector<services::Endpoint> endpoints_of(const std::vector<std::string>& addresses) {
  std::set<services::Endpoint> all;
  for (const std::string& address : addresses) {
    const std::size_t colon = address.rfind(':');
    const auto port = static_cast<std::uint16_t>(std::atoi(address.c_str() + colon + 1));
    // The address 0 makes each agent block the port on its own machine, even if the lookup fails.
    all.insert({0, port});
    const addrinfo wanted{.ai_family = AF_INET, .ai_socktype = SOCK_STREAM};
    addrinfo* found = nullptr;
    if (getaddrinfo(address.substr(0, colon).c_str(), nullptr, &wanted, &found) != 0) continue;
    for (const addrinfo* one = found; one != nullptr; one = one->ai_next)
      all.insert({ntohl(reinterpret_cast<sockaddr_in*>(one->ai_addr)->sin_addr.s_addr), port});
    freeaddrinfo(found);
  }
  return {all.begin(), all.end()};
}

std::uint64_t id_in_tables(AgentId agent) {
  return api::FrameworkCodec::agent_id_of(to_string(agent)).word();
}

std::string problem_in(const services::NetworkReport& report, const AgentInfo& agent) {
  std::string why = report.problem.empty() ? report.failure : report.problem;
  if (why.empty() && services::parse_ip(agent.ip.view()) == 0)
    why = "its agent has no IPv4 address";
  return why.empty() ? "" : "has no private network (" + why + ")";
}

}  // namespace

MasterNetwork::MasterNetwork(Options options) : options_(std::move(options)) {
  options_.reactor.after(kNetworkTick, [this] { tick(); });
}

void MasterNetwork::receive_report(Channel channel, std::string_view report) {
  auto read = services::read_network_report(report);
  if (!read || channel.nodes.empty()) return;
  const Link link = channel.nodes.front().value;
  Process& process = processes_[link];
  if (process.channel.session != channel.session) drop(link, process);
  process.channel = std::move(channel);
  process.report = *std::move(read);
  unapplied_reports_.insert(link);
  flush_soon();
}

void MasterNetwork::begin() {
  tables_.emplace(options_.terms, now());
  agents_.clear();
  for (const auto& [id, agent] : options_.master.registry().agents()) agents_.insert(id);
  std::set<std::uint64_t> expected;
  for (const AgentId id : agents_) expected.insert(id_in_tables(id));
  for (const auto& [since, id] : options_.master.registry().unreachable())
    expected.erase(id_in_tables(id));
  tables_->expect(std::move(expected));
  for (const auto& [link, process] : processes_) unapplied_reports_.insert(link);
  flush_soon();
}

void MasterNetwork::end() {
  for (auto& [link, process] : processes_) drop(link, process);
  tables_.reset();
  has_views_ = false;
  spaces_.clear();
  kept_.clear();
  update_ = {};
  problems_.clear();
  daemons_.clear();
}

void MasterNetwork::apply_views(const NamespaceViews& changed) {
  if (!tables_) return;
  for (const auto& [name, view] : changed) {
    auto before = std::move(spaces_[name]);
    spaces_.erase(name);
    kept_.erase(name);
    if (view && !view->intact) kept_.insert(name);
    for (std::size_t i = 0; view && view->intact && i < view->services.size(); ++i) {
      const services::NetworkTables::Entry& entry = view->services[i]->network;
      if (!entry) continue;
      auto known = before.extract(entry->service);
      if (!known || known.mapped() != entry) tables_->put(entry);
      spaces_[name][entry->service] = entry;
    }
    for (const auto& [service, entry] : before) tables_->remove(entry->key());
  }
  tables_->set_kept_namespaces(kept_);
  if (!std::exchange(has_views_, true) && spaces_.empty()) tables_->expect({});
  flush();
}

std::vector<const AgentRecord*> MasterNetwork::agents_of(const Process& process) const {
  std::vector<const AgentRecord*> all;
  const auto& table = options_.master.agents();
  for (const NodeId node : process.channel.nodes) {
    const Slot* const slot = table.by_node.find(node);
    if (slot != nullptr && table[*slot].state == AgentState::Registered)
      all.push_back(&table[*slot]);
  }
  return all;
}

void MasterNetwork::note_ports(Link link, Process& process, std::vector<std::uint32_t> ports) {
  if (ports == process.used_ports) return;
  const std::vector<std::uint32_t> before = std::exchange(process.used_ports, std::move(ports));
  for (const std::uint32_t port : before) port_users_[port].erase(link);
  for (const std::uint32_t port : process.used_ports) {
    port_users_[port].insert(link);
    update_.used_ports[port] = process.hostname;
  }
  for (const std::uint32_t port : before) {
    const std::set<Link>& users = port_users_[port];
    update_.used_ports[port] = users.empty() ? "" : processes_.at(*users.begin()).hostname;
    if (users.empty()) port_users_.erase(port);
  }
}

// Passes the latest report of a process to the tables. An agent sends its first report before it
// has registered and has an id, so the report is retried until all agents of the process are
// registered.
void MasterNetwork::apply_report(Link link, Process& process) {
  const std::vector<const AgentRecord*> agents = agents_of(process);
  if (agents.size() < process.channel.nodes.size() && process.channel.is_open())
    unapplied_reports_.insert(link);
  if (agents.empty()) return;
  const AgentInfo& info = *agents.front()->info;
  process.hostname = info.hostname.str();
  services::NetworkTables::Sender sender{
      .link = link,
      .hostname = process.hostname,
      .endpoint = {services::parse_ip(info.ip.view()),
                   static_cast<std::uint16_t>(std::atoi(info.port.str().c_str()))}};
  const std::string problem = problem_in(process.report, info);
  for (const AgentRecord* const agent : agents) {
    const std::string id = to_string(agent->id);
    sender.agents.push_back(id_in_tables(agent->id));
    agents_.insert(agent->id);
    update_.agent_problems[id] = problem;
  }
  if (sender.endpoint.ip == 0) return;
  tables_->on_report(sender, process.report);
  note_ports(link, process, process.report.used_ports);
}

void MasterNetwork::drop(Link link, Process& process) {
  if (tables_) tables_->on_disconnected(link, now());
  note_ports(link, process, {});
}

void MasterNetwork::flush_soon() {
  if (!std::exchange(flushing_, true)) {
    options_.reactor.after(milliseconds(2), [this] {
      flushing_ = false;
      flush();
    });
  }
}

void MasterNetwork::flush() {
  if (!tables_) return;
  for (const Link link : std::exchange(unapplied_reports_, {})) {
    if (const auto process = processes_.find(link); process != processes_.end())
      apply_report(link, process->second);
  }
  if (!unapplied_reports_.empty() && !std::exchange(flushing_, true)) {
    options_.reactor.after(kRegistrationPoll, [this] {
      flushing_ = false;
      flush();
    });
  }
  if (!has_views_) return;
  if (!spaces_.empty() || !kept_.empty()) look_up_daemons();
  for (const services::NetworkTables::Delivery& delivery : tables_->take_updates(now())) {
    delivery.encode(
        [this](Link link, const std::string& bytes) { processes_.at(link).channel.send(bytes); });
  }
  const std::size_t known = update_.routed.size();
  for (auto& entry : tables_->take_routed(now())) update_.routed.push_back(std::move(entry));
  if (update_.routed.size() > known && on_routed_) on_routed_();
  if (tables_->has_updates()) flush_soon();
}

void MasterNetwork::reconcile_agents() {
  const auto& table = options_.master.agents();
  const bool expects_agents = tables_->expects_agents(now());
  std::erase_if(agents_, [&](AgentId agent) {
    if (options_.master.registry().agent(agent) == nullptr) {
      tables_->remove_agent(id_in_tables(agent));
      return true;
    }
    // Stop waiting for a registered agent that has sent no report. It runs a release without the
    // private network, and will never report.
    const Slot slot = expects_agents ? table.find(agent) : kNoSlot;
    if (slot != kNoSlot && table[slot].state == AgentState::Registered &&
        !processes_.contains(table[slot].node.value))
      tables_->stop_expecting(id_in_tables(agent));
    return false;
  });
}

void MasterNetwork::look_up_daemons() {
  std::vector<std::string> addresses = options_.daemons();
  if (std::exchange(daemons_, addresses) == addresses && now() < next_lookup_) return;
  // Repeat the lookup each minute, because it can fail and because names can get new addresses.
  next_lookup_ = now() + minutes(1);
  const auto found = std::make_shared<std::vector<services::Endpoint>>();
  options_.reactor.run_in_background(
      Reactor::BackgroundQueue::DiskUsage, [found, addresses] { *found = endpoints_of(addresses); },
      [this, found, addresses] {
        if (!tables_ || daemons_ != addresses) return;
        tables_->set_masters(std::move(*found));
        flush();
      });
}

void MasterNetwork::tick() {
  options_.reactor.after(kNetworkTick, [this] { tick(); });
  for (auto next = processes_.begin(); next != processes_.end();) {
    auto& [link, process] = *next;
    if (process.channel.is_open()) {
      ++next;
      continue;
    }
    drop(link, process);
    next = processes_.erase(next);
  }
  if (tables_ && !spaces_.empty()) reconcile_agents();
  flush();
  if (!tables_ || spaces_.empty()) return;
  if (auto found = tables_->problems(now()); found != problems_)
    update_.problems = problems_ = found;
}

NetworkChange MasterNetwork::take_update() { return std::exchange(update_, {}); }

}  // namespace meseta
