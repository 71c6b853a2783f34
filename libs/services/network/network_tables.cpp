#include "services/network/network_tables.hpp"

#include <algorithm>
#include <tuple>

#include "engine/event/fields.hpp"

namespace meseta::services {

NetworkUpdate NetworkTables::Delivery::update_for(std::size_t nth_link) const {
  NetworkUpdate copy = update;
  if (!receivers.empty()) copy.receiver = receivers[nth_link];
  return copy;
}

void NetworkTables::Delivery::encode(
    const std::function<void(Link, const std::string&)>& send) const {
  const std::string bytes = to_bytes(update);
  for (std::size_t i = 0; i < links.size(); ++i)
    receivers.empty() ? send(links[i], bytes)
                      : send(links[i], with_receiver(bytes, update, receivers[i]));
}

// The first revision is derived from the clock, so that it differs from a revision of an earlier
// leader, which an agent may still report.
NetworkTables::NetworkTables(NetworkSettings settings, Time now)
    : settings_(settings),
      awaits_agents_until_(now + kAgentsWait),
      knows_all_peers_at_(now + kPeerRetention),
      revision_(static_cast<std::uint64_t>(now.ns) >> 1U) {}

NetworkTables::Entry NetworkTables::without_unknown_servers(const Entry& entry) const {
  using Member = NetworkEntry::Member;
  const auto routed = routed_.find(entry->key());
  if (routed == routed_.end()) return entry;
  std::set<Ip> known;
  for (const Member& one : routed->second->members) known.insert(one.address);
  const auto is_early = [&](const Member& one) {
    return one.serves && !known.contains(one.address);
  };
  if (std::ranges::none_of(entry->members, is_early)) return entry;
  NetworkEntry changed = *entry;
  for (Member& one : changed.members) one.serves = one.serves && known.contains(one.address);
  if (std::ranges::none_of(changed.members, &Member::serves)) {
    // No instance that all routers know would serve. So keep routing to the instances that are
    // about to be replaced, which run until this entry is routed.
    std::set<Ip> served;
    for (const Member& one : entries_.at(entry->key())->members) {
      if (one.serves && known.contains(one.address)) served.insert(one.address);
    }
    for (Member& one : changed.members) one.serves = served.contains(one.address);
  }
  if (std::ranges::none_of(changed.members, &Member::serves)) return entry;
  return std::make_shared<const NetworkEntry>(std::move(changed));
}

void NetworkTables::put(const Entry& entry) {
  const std::string key = entry->key();
  outside_range_.erase(key);
  if (entry->address != 0 && !settings_.range.contains(entry->address)) outside_range_.insert(key);
  const Entry sent = without_unknown_servers(entry);
  sent == entry ? void(withheld_.erase(key)) : void(withheld_[key] = entry);
  if (std::exchange(entries_[key], sent) == sent) return;
  changed_entries_.insert(key);
  has_changed_ = true;
}

void NetworkTables::remove(const std::string& key) {
  withheld_.erase(key);
  routed_.erase(key);
  outside_range_.erase(key);
  if (entries_.erase(key) == 0) return;
  changed_entries_.insert(key);
  has_changed_ = true;
}

void NetworkTables::set_kept_namespaces(std::set<std::string> spaces) {
  if (spaces == kept_namespaces_) return;
  kept_namespaces_ = std::move(spaces);
  resends_all_ = has_changed_ = true;
}

void NetworkTables::set_masters(std::vector<Endpoint> masters) {
  if (masters == masters_) return;
  masters_ = std::move(masters);
  has_changed_ = true;
}

// Assigns a router address, preferably `wish`, which is the address that the router already has.
// Agents report their existing addresses to a new leader, and some report late. So a new router
// gets an address that is derived from a hash of its endpoint, which is unlikely to be in use.
Ip NetworkTables::router_for(const Endpoint& endpoint, Ip wish) {
  const IpRange range = settings_.range.routers();
  if (routers_.size() == range.size()) return 0;
  Ip router = range.contains(wish)
                  ? wish
                  : range.first + static_cast<Ip>(digest_of(endpoint).low() % range.size());
  while (!routers_.try_emplace(router, endpoint).second)
    router = range.first + (router - range.first + 1) % range.size();
  return router;
}

void NetworkTables::on_report(const Sender& sender, NetworkReport report) {
  const auto [found, is_new] = sessions_.try_emplace(sender.link);
  // An agent whose IP address has changed keeps its ids and its router, so remove the peer at its
  // old endpoint.
  for (auto other = peers_by_agents_.lower_bound({sender.agents, {}});
       is_new && other != peers_by_agents_.end() && other->first == sender.agents; ++other) {
    if (other->second == sender.endpoint) continue;
    forget_peer(peers_.find(other->second));
    break;
  }
  for (const std::uint64_t agent : sender.agents) {
    departed_.erase(agent);
    expected_.erase(agent);
  }
  // If two machines have swapped their IP addresses, this endpoint now has a different router, so
  // remove the old peer.
  if (const auto before = peers_.find(sender.endpoint);
      is_new && before != peers_.end() && before->second.peer.agents != sender.agents &&
      report.router != 0 && report.router != before->second.peer.router)
    forget_peer(before);
  KnownPeer& known = peers_[sender.endpoint];
  NetworkPeer peer{sender.endpoint, sender.agents, known.peer.router, report.key};
  if (peer.router == 0 && report.problem.empty())
    peer.router = router_for(sender.endpoint, report.router);
  if (known.peer != peer) {
    peers_by_agents_.erase({known.peer.agents, sender.endpoint});
    peers_by_agents_.emplace(sender.agents, sender.endpoint);
    changed_peers_.insert(sender.endpoint);
    has_changed_ = true;
  }
  known = {std::move(peer), sender.hostname, sender.link, kTimeMax, known.away_since};
  Session& session = found->second;
  auto& unanswered = session.unanswered;
  const bool is_answer = !unanswered.empty() && report.applied >= unanswered.front().first &&
                         report.applied <= unanswered.back().first;
  if (is_answer) {
    session.applied = report.applied;
    known.away_since = kTimeMax;
    while (!unanswered.empty() && unanswered.front().first <= report.applied)
      unanswered.pop_front();
  }
  has_new_sessions_ =
      has_new_sessions_ || (!session.has_full_table && (!entries_.empty() || report.router != 0));
  session.away_since = session.has_full_table || report.router != 0 ? known.away_since : kTimeMax;
  session.sender = sender;
  session.report = std::move(report);
}

void NetworkTables::on_disconnected(Link link, Time now) {
  const auto session = sessions_.extract(link);
  if (!session) return;
  const auto known = peers_.find(session.mapped().sender.endpoint);
  if (known == peers_.end() || known->second.link != link) return;
  known->second.lost_at = now;
  lost_.emplace_back(now, known->first);
  const Session& ended = session.mapped();
  if (ended.has_full_table) known->second.away_since = std::min(known->second.away_since, now);
  if (known->second.peer.router != 0 && ended.report.failure.empty() && !ended.is_late(now))
    known->second.applied = ended.applied;
}

void NetworkTables::remove_agent(std::uint64_t agent) {
  expected_.erase(agent);
  // Until this leader knows all peers, routers keep the peers that a whole table does not list. So
  // a router that is disconnected now must later be told explicitly about the removal.
  if (!knows_all_peers_) has_changed_ |= departed_.insert(agent).second;
  const auto known = std::ranges::find_if(
      peers_, [&](const auto& one) { return std::ranges::count(one.second.peer.agents, agent); });
  if (known != peers_.end() && known->second.peer.agents.size() == 1) forget_peer(known);
}

void NetworkTables::forget_peer(std::map<Endpoint, KnownPeer>::iterator known) {
  routers_.erase(known->second.peer.router);
  peers_by_agents_.erase({known->second.peer.agents, known->first});
  changed_peers_.insert(known->first);
  has_changed_ = true;
  peers_.erase(known);
}

void NetworkTables::forget_peers(Time now) {
  for (; !lost_.empty() && now - lost_.front().first >= kPeerRetention; lost_.pop_front()) {
    const auto known = peers_.find(lost_.front().second);
    if (known != peers_.end() && known->second.lost_at == lost_.front().first) forget_peer(known);
  }
  if (knows_all_peers_ || now < knows_all_peers_at_) return;
  knows_all_peers_ = resends_all_ = has_changed_ = true;
  departed_.clear();
}

NetworkUpdate NetworkTables::base_update() const {
  return {.revision = revision_,
          .settings = settings_,
          .masters = masters_,
          .departed = {departed_.begin(), departed_.end()}};
}

NetworkUpdate NetworkTables::take_change() {
  ++revision_;
  NetworkUpdate change = base_update();
  for (const std::string& key : std::exchange(changed_entries_, {})) {
    const auto entry = entries_.find(key);
    if (entry == entries_.end()) {
      change.removed.push_back(key);
      continue;
    }
    change.entries.push_back(*entry->second);
    unrouted_.emplace_back(revision_, entry->second);
  }
  for (const Endpoint& endpoint : std::exchange(changed_peers_, {})) {
    const auto known = peers_.find(endpoint);
    change.peers.push_back(known == peers_.end() ? NetworkPeer{endpoint} : known->second.peer);
  }
  return change;
}

NetworkUpdate NetworkTables::full_update() const {
  NetworkUpdate all = base_update();
  all.is_full_table = true;
  all.has_all_peers = knows_all_peers_;
  all.kept_namespaces.assign(kept_namespaces_.begin(), kept_namespaces_.end());
  for (const auto& [key, entry] : entries_) all.entries.push_back(*entry);
  for (const auto& [endpoint, known] : peers_) all.peers.push_back(known.peer);
  return all;
}

std::vector<NetworkTables::Delivery> NetworkTables::take_updates(Time now) {
  constexpr std::size_t kUnansweredMax = 1'000;
  forget_peers(now);
  const bool has_change = std::exchange(has_changed_, false);
  const bool starts_over = std::exchange(resends_all_, false);
  if (!std::exchange(has_new_sessions_, false) && !has_change) return {};
  std::vector<Delivery> all{{.update = has_change ? take_change() : NetworkUpdate()}};
  for (auto& [link, session] : sessions_) {
    const bool begins = !session.has_full_table && session.report.problem.empty() &&
                        (!entries_.empty() || session.report.router != 0);
    if (!begins && !(session.has_full_table && has_change)) continue;
    if (session.unanswered.size() == kUnansweredMax) session.unanswered.pop_back();
    session.unanswered.emplace_back(revision_, now);
    session.has_full_table = true;
    if (!begins && !starts_over) {
      all.front().links.push_back(link);
      continue;
    }
    if (all.size() == 1)
      all.emplace_back(Delivery{.update = full_update()}).update.receiver = session.sender.endpoint;
    all.back().links.push_back(link);
    all.back().receivers.push_back(session.sender.endpoint);
  }
  if (all.front().links.empty()) all.erase(all.begin());
  return all;
}

// Returns the agents that a majority of the routers report as not answering. One router's report is
// not enough, because a router whose own port is closed gets no answer from anyone.
std::set<std::uint64_t> NetworkTables::silent_agents() const {
  std::map<std::uint64_t, std::size_t> votes;
  std::size_t voters = 0;
  for (const auto& [link, session] : sessions_) {
    voters += session.report.router != 0 ? 1 : 0;
    for (const std::uint64_t agent : session.report.silent) ++votes[agent];
  }
  std::set<std::uint64_t> silent;
  for (const auto& [agent, count] : votes) {
    if (2 * count > voters) silent.insert(agent);
  }
  return silent;
}

bool NetworkTables::expects_agents(Time now) const {
  return !expected_.empty() && now < awaits_agents_until_;
}

std::uint64_t NetworkTables::applied_by_all(Time now) const {
  std::uint64_t applied = revision_;
  for (const auto& [link, session] : sessions_) {
    const NetworkReport& report = session.report;
    if (report.problem.empty() && report.failure.empty() && !session.is_late(now) &&
        (session.has_full_table || report.router != 0 || !entries_.empty())) {
      applied = std::min(applied, session.applied);
    }
  }
  if (lost_.empty() || now - lost_.back().first >= kAgentsWait) return applied;
  const std::set<std::uint64_t> silent = silent_agents();
  for (auto lost = lost_.rbegin(); lost != lost_.rend() && now - lost->first < kAgentsWait;
       ++lost) {
    const auto found = peers_.find(lost->second);
    if (found == peers_.end() || found->second.lost_at != lost->first) continue;
    const KnownPeer& known = found->second;
    if (known.applied && known.away_since > now - kAgentsWait &&
        !silent.contains(known.peer.agents.front()))
      applied = std::min(applied, *known.applied);
  }
  return applied;
}

std::vector<NetworkTables::Entry> NetworkTables::take_routed(Time now) {
  if (unrouted_.empty()) return {};
  if (expects_agents(now) && !std::ranges::includes(silent_agents(), expected_)) return {};
  const std::uint64_t applied = applied_by_all(now);
  std::vector<Entry> routed;
  for (; !unrouted_.empty() && unrouted_.front().first <= applied; unrouted_.pop_front())
    routed.push_back(std::move(unrouted_.front().second));
  for (const Entry& entry : routed) {
    if (entries_.contains(entry->key())) routed_[entry->key()] = entry;
  }
  for (const Entry& entry : routed) {
    const auto withheld = withheld_.find(entry->key());
    if (withheld == withheld_.end()) continue;
    const Entry wanted = withheld->second;
    if (*without_unknown_servers(wanted) != *entries_.at(entry->key())) put(wanted);
  }
  return routed;
}

// Returns a message about a broken network path that this session has reported, or an empty string.
// If two machines report each other as silent, both are running, because a dead machine sends no
// reports.
std::string NetworkTables::path_problem(
    const Session& session, const std::map<std::uint64_t, const Session*>& by_agent) const {
  const Sender& own = session.sender;
  const auto ports = [](const Sender& a, const Sender& b) {
    return "open the UDP ports " + a.endpoint.text() + " and " + b.endpoint.text();
  };
  for (const std::uint64_t agent : session.report.silent) {
    const auto other = by_agent.find(agent);
    if (other == by_agent.end()) continue;
    const Sender& peer_sender = other->second->sender;
    if (std::ranges::count(other->second->report.silent, own.agents.front()) == 0) {
      return peer_sender.hostname +
             " does not answer in the private network, so connections avoid its " +
             "instances; the machine is down or unreachable";
    }
    const auto& [first, second] =
        own.link < peer_sender.link ? std::tie(own, peer_sender) : std::tie(peer_sender, own);
    return "the private network carries no packets between " + first.hostname + " and " +
           second.hostname + ", although both are running; " + ports(first, second);
  }
  for (const Endpoint& endpoint : session.report.unreached) {
    const auto peer = peers_.find(endpoint);
    if (peer == peers_.end() || !by_agent.contains(peer->second.peer.agents.front())) continue;
    // The advice names the ports too, because an agent of an earlier release cannot distinguish
    // dropped large packets from a closed port.
    const Sender& peer_sender = by_agent.at(peer->second.peer.agents.front())->sender;
    return "the private network does not carry large packets from " + own.hostname + " to " +
           peer_sender.hostname + " and back; check the MTU of the path, and " +
           ports(own, peer_sender);
  }
  return "";
}

std::vector<std::string> NetworkTables::problems(Time now) const {
  // This limit applies separately to each of the three lists below.
  constexpr std::size_t kProblemsMax = 4;
  std::vector<std::string> failures;
  std::vector<std::string> paths;
  std::vector<std::string> faults;
  const auto add = [&](std::vector<std::string>& to, std::string problem) {
    if (!problem.empty() && to.size() < kProblemsMax && std::ranges::count(to, problem) == 0)
      to.push_back(std::move(problem));
  };
  if (!outside_range_.empty()) {
    const std::string& key = *outside_range_.begin();
    add(failures, "the service " + key + " has the address " + ip_text(entries_.at(key)->address) +
                      ", which is outside " + settings_.range.text() +
                      "; start the masters with their previous --private-network-range");
  }
  std::map<std::uint64_t, const Session*> by_agent;
  for (const auto& [link, session] : sessions_) {
    if (session.report.failure.empty()) by_agent[session.sender.agents.front()] = &session;
  }
  for (const auto& [link, session] : sessions_) {
    const std::string& host = session.sender.hostname;
    if (!session.report.failure.empty()) {
      add(failures, "the private network is failing on " + host + ": " + session.report.failure);
    } else if (session.has_not_answered(now)) {
      add(failures, host + " is not applying changes to the private network");
    }
    add(paths, path_problem(session, by_agent));
    for (const std::string& fault : session.report.faults) add(faults, "on " + host + ", " + fault);
  }
  failures.insert(failures.end(), paths.begin(), paths.end());
  failures.insert(failures.end(), faults.begin(), faults.end());
  return failures;
}

}  // namespace meseta::services
