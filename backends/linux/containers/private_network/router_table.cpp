#include "backends/linux/containers/private_network/router_table.hpp"

#include <algorithm>
#include <utility>

#include "backends/linux/containers/private_network/visible_names.hpp"
#include "services/network/network_reach.hpp"

namespace meseta::private_network {

namespace {

// Returns a copy of `entry` with only the fields that determine its names and who can see them.
services::NetworkEntry names_of(const services::NetworkEntry& entry) {
  services::NetworkEntry names{.address = entry.address,
                               .aliases = entry.aliases,
                               .allowed = entry.allowed,
                               .is_single = entry.is_single,
                               .membership = entry.membership};
  for (const auto& index : entry.indexes) names.indexes.push_back({index.address});
  return names;
}

// Updates `change.withdrawn` with the target instances of `entry`. Call it with `are_present` false
// for the entry before a change, which adds its targets. Then call it with true for the entry after
// the change, which removes the targets that remain.
void update_withdrawn(const services::NetworkEntry& entry,
                      const services::PeerLiveness::Agents& silent, bool are_present,
                      RouterTable::Change& change) {
  for (const auto& one : services::targets_of(entry, silent))
    are_present ? void(change.withdrawn.erase(one.address))
                : void(change.withdrawn.insert(one.address));
}

}  // namespace

RouterRules RouterTable::rules_of(const Entry& entry,
                                  const services::PeerLiveness::Agents& silent) {
  const auto number_of = [this](const std::string& text) {
    return numbers_.try_emplace(text, numbers_.size() + 1).first->second;
  };
  return RouterRules::of(entry, {number_of, own_agents_, silent});
}

void RouterTable::index_members(const Entry& entry, bool present, Change& change) {
  publishers_.erase(entry.key());
  if (present && !entry.published.empty()) publishers_.insert(entry.key());
  for (const Entry::Member& member : entry.members) {
    if (own_agents_.contains(member.agent)) {
      own_members_.erase(member.address);
      if (present) own_members_[member.address] = entry.key();
      continue;
    }
    const auto endpoint = agent_endpoints_.find(member.agent);
    const auto peer =
        endpoint == agent_endpoints_.end() ? others_.end() : others_.find(endpoint->second);
    if (peer == others_.end()) continue;
    peer->second.addresses.erase(member.address);
    if (present) peer->second.addresses.insert(member.address);
    change.peers.insert(peer->first);
  }
}

void RouterTable::index_admitters(const Entry& entry, bool present) {
  for (const services::Reach::Admission& one : services::reach_of(entry).admitted) {
    std::set<std::string>& keys = admitters_[one.label];
    present ? void(keys.insert(entry.key())) : void(keys.erase(entry.key()));
    if (keys.empty()) admitters_.erase(one.label);
  }
}

void RouterTable::index_all_members() {
  others_.clear();
  own_members_.clear();
  publishers_.clear();
  own_agents_.clear();
  for (const auto& [endpoint, peer] : known_) {
    if (endpoint == own_) own_agents_.insert(peer.agents.begin(), peer.agents.end());
    if (endpoint != own_ && peer.router != 0) others_[endpoint] = {peer, {peer.router}};
  }
  Change unused;
  for (const auto& [key, entry] : entries_) index_members(entry, true, unused);
}

void RouterTable::replace(const std::string& key, const Entry* entry, Change& change) {
  const auto old = entries_.extract(key);
  const Entry* const before = old ? &old.mapped() : nullptr;
  for (const Entry* const one : {before, entry}) {
    if (one == nullptr) continue;
    index_members(*one, one == entry, change);
    update_withdrawn(*one, silent_, one == entry, change);
    if (before != nullptr && entry != nullptr && names_of(*before) == names_of(*entry)) continue;
    index_admitters(*one, one == entry);
    // An entry without an address has no names, so adding or removing it renames nothing.
    if (one->address == 0 && (before == nullptr || entry == nullptr)) continue;
    change.renamed.insert(one->space);
    for (auto& [label, network] : services::reach_of(*one).admitted)
      change.renamed.insert(std::move(label));
  }
  if (entry != nullptr) entries_.emplace(key, *entry);
}

void RouterTable::apply_peers(const services::NetworkUpdate& update, Change& change) {
  for (const std::uint64_t agent : update.departed) {
    const auto endpoint = agent_endpoints_.extract(agent);
    const auto peer = endpoint ? known_.find(endpoint.mapped()) : known_.end();
    if (peer != known_.end() && peer->first != own_ && peer->second.agents.size() == 1)
      known_.erase(peer);
  }
  for (const services::NetworkPeer& peer : update.peers) {
    const auto old = known_.extract(peer.endpoint);
    if (old) {
      for (const std::uint64_t agent : old.mapped().agents) agent_endpoints_.erase(agent);
    }
    for (const std::uint64_t agent : peer.agents) {
      const auto moved = agent_endpoints_.find(agent);
      if (moved != agent_endpoints_.end()) known_.erase(moved->second);
      agent_endpoints_[agent] = peer.endpoint;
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
    return std::ranges::count(update.kept_namespaces, one.second.space) == 0;
  });
  for (const Entry& entry : update.entries) entries_[entry.key()] = entry;
  admitters_.clear();
  for (const auto& [key, entry] : entries_) index_admitters(entry, true);
  if (!update.has_all_peers) return;
  known_.clear();
  agent_endpoints_.clear();
}

void RouterTable::apply(const services::NetworkUpdate& update, Change& change) {
  revision_ = update.revision;
  terms_ = update.settings;
  change.whole = change.whole || update.is_full_table;
  if (update.is_full_table) apply_whole(update);
  // An empty list of masters is ignored, because a new leader needs a moment to find the masters'
  // addresses.
  const bool has_other_masters = !update.masters.empty() && masters_ != update.masters;
  const bool has_departures = std::ranges::any_of(
      update.departed, [this](std::uint64_t agent) { return agent_endpoints_.contains(agent); });
  if (update.is_full_table || !update.peers.empty() || has_other_masters || has_departures) {
    const RouterRules before = RouterRules::blocking(daemons());
    if (has_other_masters) masters_ = update.masters;
    apply_peers(update, change);
    index_all_members();
    change.all_peers = true;
    change.script += change_script(before, RouterRules::blocking(daemons()));
  }
  if (update.is_full_table) return;
  // Compute one difference for all changed entries together, because a port can move from one entry
  // to another.
  RouterRules before;
  RouterRules after;
  const auto exchange = [&](const std::string& key, const Entry* entry) {
    if (const auto old = entries_.find(key); old != entries_.end())
      before.add(rules_of(old->second, silent_));
    if (entry != nullptr) after.add(rules_of(*entry, silent_));
    replace(key, entry, change);
  };
  for (const std::string& key : update.removed) exchange(key, nullptr);
  for (const Entry& entry : update.entries) exchange(entry.key(), &entry);
  keep_shared_chains(before, after);
  change.script += change_script(before, after);
}

void RouterTable::avoid(const services::PeerLiveness::Agents& silent, Change& change) {
  if (silent == silent_) return;
  RouterRules before;
  RouterRules after;
  for (const auto& [key, entry] : entries_) {
    if (services::targets_of(entry, silent_) == services::targets_of(entry, silent)) continue;
    before.add(rules_of(entry, silent_));
    after.add(rules_of(entry, silent));
    update_withdrawn(entry, silent_, false, change);
    update_withdrawn(entry, silent, true, change);
  }
  silent_ = silent;
  change.script += change_script(before, after);
}

// Removes from `before` and `after` the shared chains that stay in use, so that the script leaves
// them unchanged. A shared chain is created with its first user and deleted with its last.
void RouterTable::keep_shared_chains(RouterRules& before, RouterRules& after) {
  std::map<std::string, std::int64_t> added = after.users;
  for (const auto& [chain, count] : before.users) added[chain] -= count;
  for (const auto& [chain, count] : added) {
    std::int64_t& users = chain_users_[chain];
    if (users > 0 && users + count > 0) {
      before.chains.erase(chain);
      after.chains.erase(chain);
    }
    users += count;
    if (users <= 0) chain_users_.erase(chain);
  }
}

std::string RouterTable::whole_script(Ip machine) {
  numbers_.clear();
  RouterRules all = RouterRules::blocking(daemons());
  for (const auto& [key, entry] : entries_) all.add(rules_of(entry, silent_));
  chain_users_ = all.users;
  return empty_table_script(terms_.range, {own_router(), machine}) + change_script({}, all);
}

services::NetworkUpdate RouterTable::as_update() const {
  services::NetworkUpdate all{
      .is_full_table = true, .settings = terms_, .receiver = own_, .masters = masters_};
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
    const bool is_entrance = !own_members_.empty() && !publishers_.empty();
    if (peer.addresses.size() > 1 || is_entrance) used.push_back(&peer);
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

std::vector<std::string> RouterTable::labels_of(Ip member) const {
  const auto found = own_members_.find(member);
  if (found == own_members_.end()) return {};
  const Entry& entry = entries_.at(found->second);
  std::vector<std::string> labels = services::reach_of(entry).carried;
  labels.push_back(entry.space);
  return labels;
}

std::vector<std::string> RouterTable::names_for(Ip member) const {
  const auto found = own_members_.find(member);
  if (found == own_members_.end()) return {};
  const Entry& reader = entries_.at(found->second);
  std::map<std::string_view, const Entry*> by_key;
  const std::string prefix = reader.space + "/";
  for (auto own = entries_.lower_bound(prefix);
       own != entries_.end() && own->first.starts_with(prefix); ++own)
    by_key[own->first] = &own->second;
  for (const std::string& label : labels_of(member)) {
    const auto keys = admitters_.find(label);
    if (keys == admitters_.end()) continue;
    for (const std::string& key : keys->second) by_key[key] = &entries_.at(key);
  }
  std::vector<const Entry*> candidates;
  candidates.reserve(by_key.size());
  for (const auto& [key, entry] : by_key) candidates.push_back(entry);
  return visible_names(reader, candidates);
}

}  // namespace meseta::private_network
