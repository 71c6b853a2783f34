#include "services/network/network_tables.hpp"

#include <algorithm>
#include <tuple>

#include "engine/event/fields.hpp"

namespace meseta::services {

// An agent can report a revision of an earlier leader.
NetworkTables::NetworkTables(NetworkTerms terms, Time now)
    : terms_(terms),
      awaits_agents_until_(now + kAgentsWait),
      knows_all_peers_at_(now + kPeerMemory),
      revision_(static_cast<std::uint64_t>(now.ns) >> 1U) {}

void NetworkTables::put(const Entry& entry) {
  if (std::exchange(entries_[entry->key()], entry) == entry) return;
  changed_entries_.insert(entry->key());
  has_changed_ = true;
}

void NetworkTables::remove(const std::string& key) {
  if (entries_.erase(key) == 0) return;
  changed_entries_.insert(key);
  has_changed_ = true;
}

void NetworkTables::keep(std::set<std::string> spaces) {
  if (spaces == kept_) return;
  kept_ = std::move(spaces);
  starts_over_ = has_changed_ = true;
}

void NetworkTables::set_masters(std::vector<Endpoint> masters) {
  if (masters == masters_) return;
  masters_ = std::move(masters);
  has_changed_ = true;
}

// Agents bring their addresses to a new leader, and some come late. So a new one gets an address at
// a place that its endpoint chooses, where another is unlikely to be.
Ip NetworkTables::router_for(const Endpoint& endpoint, Ip wish) {
  const IpRange range = terms_.range.routers();
  if (routers_.size() == range.size()) return 0;
  Ip router = range.contains(wish)
                  ? wish
                  : range.first + static_cast<Ip>(digest_of(endpoint).low() % range.size());
  while (!routers_.try_emplace(router, endpoint).second)
    router = range.first + (router - range.first + 1) % range.size();
  return router;
}

void NetworkTables::hear(const Sender& sender, NetworkReport report) {
  const auto [found, is_new] = sessions_.try_emplace(sender.link);
  // An agent that has got another address brings its ids and its router along.
  for (auto other = peers_.begin(); is_new && other != peers_.end(); ++other) {
    if (other->first == sender.endpoint || other->second.peer.agents != sender.agents) continue;
    forget_peer(other);
    break;
  }
  for (const std::uint64_t agent : sender.agents) departed_.erase(agent);
  Known& known = peers_[sender.endpoint];
  NetworkPeer peer{sender.endpoint, sender.agents, known.peer.router, report.key};
  if (peer.router == 0 && report.obstacle.empty())
    peer.router = router_for(sender.endpoint, report.router);
  if (known.peer != peer) {
    changed_peers_.insert(sender.endpoint);
    has_changed_ = true;
  }
  known = {std::move(peer), sender.hostname, sender.link};
  Session& session = found->second;
  auto& unanswered = session.unanswered;
  const bool is_answer = !unanswered.empty() && report.applied >= unanswered.front().first &&
                         report.applied <= unanswered.back().first;
  if (is_answer) {
    session.applied = report.applied;
    while (!unanswered.empty() && unanswered.front().first <= report.applied)
      unanswered.pop_front();
  }
  has_newcomers_ =
      has_newcomers_ || (!session.follows && (!entries_.empty() || report.router != 0));
  session.sender = sender;
  session.report = std::move(report);
}

void NetworkTables::lose(Link link, Time now) {
  const auto session = sessions_.extract(link);
  if (!session) return;
  const auto known = peers_.find(session.mapped().sender.endpoint);
  if (known == peers_.end() || known->second.link != link) return;
  known->second.lost_at = now;
  lost_.emplace_back(now, known->first);
  const Session& ended = session.mapped();
  if (known->second.peer.router != 0 && ended.report.failure.empty() && !ended.is_late(now))
    known->second.applied = ended.applied;
}

void NetworkTables::remove_agent(std::uint64_t agent) {
  const auto known = std::ranges::find_if(
      peers_, [&](const auto& one) { return std::ranges::count(one.second.peer.agents, agent); });
  if (known == peers_.end()) {
    if (!knows_all_peers_) has_changed_ |= departed_.insert(agent).second;
  } else if (known->second.peer.agents.size() == 1) {
    forget_peer(known);
  }
}

void NetworkTables::forget_peer(std::map<Endpoint, Known>::iterator known) {
  routers_.erase(known->second.peer.router);
  changed_peers_.insert(known->first);
  has_changed_ = true;
  peers_.erase(known);
}

void NetworkTables::forget_peers(Time now) {
  for (; !lost_.empty() && now - lost_.front().first >= kPeerMemory; lost_.pop_front()) {
    const auto known = peers_.find(lost_.front().second);
    if (known != peers_.end() && known->second.lost_at == lost_.front().first) forget_peer(known);
  }
  if (knows_all_peers_ || now < knows_all_peers_at_) return;
  knows_all_peers_ = starts_over_ = has_changed_ = true;
  departed_.clear();
}

NetworkUpdate NetworkTables::frame() const {
  return {.revision = revision_,
          .terms = terms_,
          .masters = masters_,
          .departed = {departed_.begin(), departed_.end()}};
}

NetworkUpdate NetworkTables::take_change() {
  ++revision_;
  NetworkUpdate change = frame();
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

NetworkUpdate NetworkTables::whole() const {
  NetworkUpdate all = frame();
  all.whole = true;
  all.has_all_peers = knows_all_peers_;
  all.kept.assign(kept_.begin(), kept_.end());
  for (const auto& [key, entry] : entries_) all.entries.push_back(*entry);
  for (const auto& [endpoint, known] : peers_) all.peers.push_back(known.peer);
  return all;
}

std::vector<NetworkTables::Delivery> NetworkTables::take_updates(Time now) {
  constexpr std::size_t kUnansweredMax = 1'000;
  forget_peers(now);
  const bool has_change = std::exchange(has_changed_, false);
  const bool starts_over = std::exchange(starts_over_, false);
  if (!std::exchange(has_newcomers_, false) && !has_change) return {};
  std::vector<Delivery> all{{.update = has_change ? take_change() : NetworkUpdate()}};
  for (auto& [link, session] : sessions_) {
    const bool begins = !session.follows && session.report.obstacle.empty() &&
                        (!entries_.empty() || session.report.router != 0);
    if (!begins && !(session.follows && has_change)) continue;
    if (session.unanswered.size() == kUnansweredMax) session.unanswered.pop_back();
    session.unanswered.emplace_back(revision_, now);
    session.follows = true;
    if (!begins && !starts_over) {
      all.front().links.push_back(link);
      continue;
    }
    all.push_back({{link}, whole()});
    all.back().update.receiver = session.sender.endpoint;
  }
  if (all.front().links.empty()) all.erase(all.begin());
  return all;
}

std::set<std::uint64_t> NetworkTables::silent_agents() const {
  std::set<std::uint64_t> silent;
  for (const auto& [link, session] : sessions_)
    silent.insert(session.report.silent.begin(), session.report.silent.end());
  if (silent.empty()) return silent;
  for (const auto& [link, session] : sessions_) {
    for (const std::uint64_t agent : session.sender.agents) silent.erase(agent);
  }
  return silent;
}

std::uint64_t NetworkTables::applied_by_all(Time now) const {
  std::uint64_t applied = revision_;
  for (const auto& [link, session] : sessions_) {
    const NetworkReport& report = session.report;
    if (report.obstacle.empty() && report.failure.empty() && !session.is_late(now) &&
        (session.follows || report.router != 0 || !entries_.empty())) {
      applied = std::min(applied, session.applied);
    }
  }
  if (lost_.empty() || now - lost_.back().first >= kAgentsWait) return applied;
  const std::set<std::uint64_t> silent = silent_agents();
  for (auto lost = lost_.rbegin(); lost != lost_.rend() && now - lost->first < kAgentsWait;
       ++lost) {
    const auto found = peers_.find(lost->second);
    if (found == peers_.end() || found->second.lost_at != lost->first) continue;
    const Known& known = found->second;
    if (known.applied && !silent.contains(known.peer.agents.front()))
      applied = std::min(applied, *known.applied);
  }
  return applied;
}

std::vector<NetworkTables::Entry> NetworkTables::take_routed(Time now, std::size_t missing) {
  if (unrouted_.empty()) return {};
  if (missing > 0 && now < awaits_agents_until_ && missing > silent_agents().size()) return {};
  const std::uint64_t applied = applied_by_all(now);
  std::vector<Entry> routed;
  for (; !unrouted_.empty() && unrouted_.front().first <= applied; unrouted_.pop_front())
    routed.push_back(std::move(unrouted_.front().second));
  return routed;
}

// A dead machine sends no more reports. So if two machines report each other, both of them run.
std::string NetworkTables::path_problem(const Session& session) const {
  const NetworkReport& report = session.report;
  if (report.silent.empty() && report.unreached.empty()) return "";
  const Sender& own = session.sender;
  for (const auto& [link, other] : sessions_) {
    const Sender& its = other.sender;
    if (!other.report.failure.empty()) continue;
    if (std::ranges::count(report.silent, its.agents.front()) > 0) {
      if (std::ranges::count(other.report.silent, own.agents.front()) == 0) {
        return its.hostname + " does not answer in the private network, so connections avoid its " +
               "instances; the machine is down, or cut off";
      }
      const auto& [first, second] = own.link < link ? std::tie(own, its) : std::tie(its, own);
      return "the private network carries no packets between " + first.hostname + " and " +
             second.hostname + ", although both run; open the UDP ports " + first.endpoint.text() +
             " and " + second.endpoint.text();
    }
    if (std::ranges::count(report.unreached, its.endpoint) > 0) {
      return "the private network does not carry large packets from " + own.hostname + " to " +
             its.hostname + " and back; check the MTU of the path between them";
    }
  }
  return "";
}

std::vector<std::string> NetworkTables::problems(Time now) const {
  constexpr std::size_t kProblemsMax = 4;
  std::vector<std::string> all;
  const auto add = [&](std::string problem) {
    if (!problem.empty() && std::ranges::count(all, problem) == 0)
      all.push_back(std::move(problem));
  };
  for (const auto& [link, session] : sessions_) {
    const std::string& host = session.sender.hostname;
    if (!session.report.failure.empty()) {
      add("the private network fails on " + host + ": " + session.report.failure);
    } else if (session.is_late(now)) {
      add(host + " does not apply the changes of the private network");
    }
    for (const std::string& fault : session.report.faults) add("on " + host + ", " + fault);
    add(path_problem(session));
    if (all.size() >= kProblemsMax) break;
  }
  return all;
}

}  // namespace meseta::services
