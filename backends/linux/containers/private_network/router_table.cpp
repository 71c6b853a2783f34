#include "backends/linux/containers/private_network/router_table.hpp"

#include <algorithm>
#include <utility>

namespace meseta::private_network {

namespace {

// Only what names and their readers depend on.
services::NetworkEntry names_of(const services::NetworkEntry* entry) {
  if (entry == nullptr || entry->address == 0) return {};
  services::NetworkEntry names{.address = entry->address,
                               .aliases = entry->aliases,
                               .allowed = entry->allowed,
                               .is_single = entry->is_single};
  for (const auto& index : entry->indexes) names.indexes.push_back({index.address});
  return names;
}

}  // namespace

RouterRules RouterTable::rules_of(const Entry& entry) {
  const auto number_of = [this](const std::string& space) {
    return numbers_.try_emplace(space, numbers_.size() + 1).first->second;
  };
  return RouterRules::of(entry, {number_of, own_agents_});
}

void RouterTable::place(const Entry& entry, bool present, Change& change) {
  publishers_.erase(entry.key());
  if (present && !entry.published.empty()) publishers_.insert(entry.key());
  for (const Entry::Member& member : entry.members) {
    if (own_agents_.contains(member.agent)) {
      own_members_.erase(member.address);
      if (present) own_members_[member.address] = entry.key();
      continue;
    }
    const auto endpoint = of_agents_.find(member.agent);
    const auto peer = endpoint == of_agents_.end() ? others_.end() : others_.find(endpoint->second);
    if (peer == others_.end()) continue;
    peer->second.addresses.erase(member.address);
    if (present) peer->second.addresses.insert(member.address);
    change.peers.insert(peer->first);
  }
}

void RouterTable::place_all() {
  others_.clear();
  own_members_.clear();
  publishers_.clear();
  own_agents_.clear();
  for (const auto& [endpoint, peer] : known_) {
    if (endpoint == own_) own_agents_.insert(peer.agents.begin(), peer.agents.end());
    if (endpoint != own_ && peer.router != 0) others_[endpoint] = {peer, {peer.router}};
  }
  Change unused;
  for (const auto& [key, entry] : entries_) place(entry, true, unused);
}

void RouterTable::replace(const std::string& key, const Entry* entry, Change& change) {
  const auto old = entries_.extract(key);
  const Entry* const before = old ? &old.mapped() : nullptr;
  for (const Entry* const one : {before, entry}) {
    if (one == nullptr) continue;
    place(*one, one == entry, change);
    for (const Entry::Member& member : one->members) {
      if (member.serves && one == before) change.withdrawn.insert(member.address);
      if (member.serves && one == entry) change.withdrawn.erase(member.address);
    }
    if (names_of(before) == names_of(entry)) continue;
    change.renamed.insert(one->space);
    change.renamed.insert(one->allowed.begin(), one->allowed.end());
  }
  if (entry != nullptr) entries_.emplace(key, *entry);
}

void RouterTable::apply_peers(const services::NetworkUpdate& update, Change& change) {
  for (const services::NetworkPeer& peer : update.peers) {
    const auto old = known_.extract(peer.endpoint);
    if (old) {
      for (const std::uint64_t agent : old.mapped().agents) of_agents_.erase(agent);
    }
    for (const std::uint64_t agent : peer.agents) {
      const auto moved = of_agents_.find(agent);
      if (moved != of_agents_.end()) known_.erase(moved->second);
      of_agents_[agent] = peer.endpoint;
    }
    if (!peer.agents.empty()) known_[peer.endpoint] = peer;
    const bool is_other =
        !old || old.mapped().router != peer.router || old.mapped().agents != peer.agents;
    change.whole = change.whole || (peer.endpoint == own_ && is_other);
  }
}

void RouterTable::apply_whole(const services::NetworkUpdate& update) {
  own_ = update.receiver;
  std::erase_if(entries_, [&](const auto& one) {
    return std::ranges::count(update.kept, one.second.space) == 0;
  });
  for (const Entry& entry : update.entries) entries_[entry.key()] = entry;
  if (!update.has_all_peers) return;
  known_.clear();
  of_agents_.clear();
}

void RouterTable::apply(const services::NetworkUpdate& update, Change& change) {
  revision_ = update.revision;
  terms_ = update.terms;
  change.whole = change.whole || update.whole;
  if (update.whole) apply_whole(update);
  // A new leader needs a moment to find their addresses.
  const bool has_other_masters = !update.masters.empty() && masters_ != update.masters;
  if (update.whole || !update.peers.empty() || has_other_masters) {
    const RouterRules before = RouterRules::closing(daemons());
    if (has_other_masters) masters_ = update.masters;
    apply_peers(update, change);
    place_all();
    change.all_peers = true;
    change.script += change_script(before, RouterRules::closing(daemons()));
  }
  if (update.whole) return;
  // All at once, as a port can pass from one entry to another.
  RouterRules before;
  RouterRules after;
  const auto exchange = [&](const std::string& key, const Entry* entry) {
    if (const auto old = entries_.find(key); old != entries_.end())
      before.add(rules_of(old->second));
    if (entry != nullptr) after.add(rules_of(*entry));
    replace(key, entry, change);
  };
  for (const std::string& key : update.removed) exchange(key, nullptr);
  for (const Entry& entry : update.entries) exchange(entry.key(), &entry);
  change.script += change_script(before, after);
}

std::string RouterTable::whole_script() {
  numbers_.clear();
  RouterRules all = RouterRules::closing(daemons());
  for (const auto& [key, entry] : entries_) all.add(rules_of(entry));
  return empty_table_script(terms_.range, own_router()) + change_script({}, all);
}

services::NetworkUpdate RouterTable::as_update() const {
  services::NetworkUpdate all{
      .whole = true, .terms = terms_, .receiver = own_, .masters = masters_};
  for (const auto& [key, entry] : entries_) all.entries.push_back(entry);
  for (const auto& [endpoint, peer] : known_) all.peers.push_back(peer);
  return all;
}

Ip RouterTable::own_router() const {
  const auto own = known_.find(own_);
  return own == known_.end() ? 0 : own->second.router;
}

std::set<Endpoint> RouterTable::daemons() const {
  std::set<Endpoint> all(masters_.begin(), masters_.end());
  for (const auto& [endpoint, peer] : known_) all.insert(endpoint);
  return all;
}

std::set<std::uint16_t> RouterTable::daemon_ports() const {
  std::set<std::uint16_t> ports;
  for (const Endpoint& one : daemons()) ports.insert(one.port);
  return ports;
}

std::vector<const RouterTable::Peer*> RouterTable::used_peers() const {
  std::vector<const Peer*> used;
  if (own_members_.empty() && publishers_.empty()) return used;
  for (const auto& [endpoint, peer] : others_) {
    if (peer.addresses.size() > 1) used.push_back(&peer);
  }
  return used;
}

std::vector<services::PublishedPort> RouterTable::published() const {
  std::vector<services::PublishedPort> all;
  for (const std::string& key : publishers_) {
    const auto& own = entries_.at(key).published;
    all.insert(all.end(), own.begin(), own.end());
  }
  return all;
}

std::string RouterTable::space_of(Ip address) const {
  const auto found = own_members_.find(address);
  return found == own_members_.end() ? "" : entries_.at(found->second).space;
}

std::vector<std::string> RouterTable::as_seen_by(Ip member, std::vector<std::string> lines) const {
  const auto found = own_members_.find(member);
  if (found == own_members_.end() || !entries_.at(found->second).is_single) return lines;
  const std::string of_service = services::ip_text(entries_.at(found->second).address) + " ";
  for (std::string& line : lines) {
    if (line.starts_with(of_service))
      line.replace(0, of_service.size() - 1, services::ip_text(member));
  }
  return lines;
}

std::vector<std::string> RouterTable::names_in(const std::string& space) const {
  std::vector<std::string> lines;
  for (const auto& [key, entry] : entries_) {
    const bool is_own = entry.space == space;
    if (entry.address == 0 || (!is_own && std::ranges::count(entry.allowed, space) == 0)) continue;
    const auto add = [&, &of = entry.space](Ip address, const std::string& name) {
      lines.push_back(services::ip_text(address) + (is_own ? " " + name : "") + " " + name + "." +
                      of);
    };
    add(entry.address, entry.service);
    for (const std::string& alias : entry.aliases) {
      // With dots it could pose as a host of the internet.
      if (is_own || alias.find('.') == std::string::npos) add(entry.address, alias);
    }
    for (std::size_t i = 0; i < entry.indexes.size(); ++i)
      add(entry.indexes[i].address, entry.service + "-" + std::to_string(i));
  }
  return lines;
}

}  // namespace meseta::private_network
