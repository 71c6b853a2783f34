#include "backends/linux/containers/private_network/visible_names.hpp"

#include <algorithm>
#include <cctype>
#include <map>
#include <optional>
#include <set>

#include "services/network/ip_range.hpp"
#include "services/network/name_consent.hpp"
#include "services/network/network_reach.hpp"

namespace meseta::private_network {

namespace {

using services::NetworkEntry;

// The rank of a service's claim to a plain name, which is a name without a namespace. An earlier
// value wins.
enum class Claimant : std::uint8_t { OwnNamespace, OwnOwner, OtherOwner, Nobody };

struct ServiceName {
  const NetworkEntry* entry = nullptr;
  services::Ip address = 0;
  std::string name;
  Claimant claimant = Claimant::Nobody;
};

std::vector<ServiceName> all_names_of(const NetworkEntry& entry) {
  std::vector<ServiceName> all{{&entry, entry.address, entry.service}};
  for (const std::string& alias : entry.aliases) all.push_back({&entry, entry.address, alias});
  for (std::size_t i = 0; i < entry.indexes.size(); ++i)
    all.push_back({&entry, entry.indexes[i].address, entry.service + "-" + std::to_string(i)});
  return all;
}

// Returns true if `one` is an alias that its service has only in networks that are not in `shared`.
bool is_foreign_alias(const ServiceName& one, const std::set<std::string>& shared) {
  bool is_of_network = false;
  for (const services::JoinedNetwork& network : one.entry->membership.networks) {
    if (std::ranges::count(network.aliases, one.name) == 0) continue;
    if (shared.contains(network.name)) return false;
    is_of_network = true;
  }
  return is_of_network;
}

void add_reached_names(const NetworkEntry& reader, const std::set<std::string>& carried,
                       const NetworkEntry& entry, std::vector<ServiceName>& names) {
  // The networks through which the reader reaches `entry`. The empty name stands for access through
  // `allow`.
  std::set<std::string> shared;
  for (auto& [label, network] : services::reach_of(entry).admitted) {
    if (carried.contains(label)) shared.insert(std::move(network));
  }
  if (shared.empty()) return;
  Claimant claimant = Claimant::OwnNamespace;
  if (entry.space != reader.space) {
    const bool has_same_owner =
        entry.membership.owner && entry.membership.owner == reader.membership.owner;
    claimant = has_same_owner ? Claimant::OwnOwner : Claimant::OtherOwner;
    if (shared.size() == 1 && shared.contains("")) claimant = Claimant::Nobody;
  }
  for (ServiceName& one : all_names_of(entry)) {
    const bool has_dot = one.name.find('.') != std::string::npos;
    if (is_foreign_alias(one, shared) || (has_dot && claimant > Claimant::OwnOwner)) continue;
    if (claimant == Claimant::Nobody && !services::has_consented(reader, entry, one.name)) continue;
    one.claimant = claimant;
    names.push_back(std::move(one));
  }
}

// Returns `name` in lower case, because resolvers ignore the case of names.
std::string folded_name(std::string name) {
  for (char& c : name) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  return name;
}

// Returns the names on a line of /etc/hosts, which are the words after the address.
std::vector<std::string> names_on_line(const std::string& line) {
  std::vector<std::string> names;
  for (std::size_t space = line.find(' '); space != std::string::npos;) {
    const std::size_t begin = space + 1;
    space = line.find(' ', begin);
    names.push_back(line.substr(begin, space - begin));
  }
  return names;
}

}  // namespace

std::vector<std::string> with_other_names(std::vector<std::string> lines,
                                          const std::vector<std::string>& others) {
  std::set<std::string> taken;
  for (const std::string& line : lines) {
    for (const std::string& name : names_on_line(line)) taken.insert(folded_name(name));
  }
  for (const std::string& line : others) {
    std::string rest;
    for (const std::string& name : names_on_line(line)) {
      if (!taken.contains(folded_name(name))) rest += " " + name;
    }
    if (!rest.empty()) lines.push_back(line.substr(0, line.find(' ')) + rest);
  }
  return lines;
}

std::vector<std::string> visible_names(const NetworkEntry& reader,
                                       std::span<const NetworkEntry* const> candidates) {
  struct Claim {
    Claimant best = Claimant::Nobody;
    std::set<std::optional<std::string>> other_owners = {};
  };
  const std::vector<std::string> labels = services::reach_of(reader).carried;
  const std::set<std::string> carried(labels.begin(), labels.end());
  std::vector<ServiceName> names;
  for (const NetworkEntry* const entry : candidates) {
    if (entry->address != 0) add_reached_names(reader, carried, *entry, names);
  }
  // Collect the claims of other namespaces to plain names. Only these can lose to a competing
  // claim.
  std::map<std::string, Claim> claims;
  for (const ServiceName& one : names) {
    if (one.claimant == Claimant::OwnNamespace || one.claimant == Claimant::Nobody) continue;
    Claim& claim = claims[folded_name(one.name)];
    claim.best = std::min(claim.best, one.claimant);
    if (one.claimant == Claimant::OtherOwner)
      claim.other_owners.insert(one.entry->membership.owner);
  }
  for (const NetworkEntry* const entry : candidates) {
    if (claims.empty() || entry->space != reader.space || entry->address == 0) continue;
    for (const ServiceName& one : all_names_of(*entry)) {
      for (const std::string& name : {one.name, one.name + "." + entry->space})
        claims[folded_name(name)].best = Claimant::OwnNamespace;
    }
  }
  const auto wins = [&](const ServiceName& one) {
    if (one.claimant == Claimant::OwnNamespace || one.claimant == Claimant::Nobody)
      return one.claimant == Claimant::OwnNamespace;
    const Claim& claim = claims.at(folded_name(one.name));
    return claim.best == one.claimant &&
           (one.claimant == Claimant::OwnOwner || claim.other_owners.size() == 1);
  };
  std::vector<std::string> lines;
  lines.reserve(names.size());
  for (const ServiceName& one : names) {
    // Leave out the full name of another owner's service if it is claimed as a plain name. That can
    // happen because an alias may contain dots.
    const std::string full = one.name + "." + one.entry->space;
    const auto rival =
        one.claimant == Claimant::OtherOwner ? claims.find(folded_name(full)) : claims.end();
    const std::string words =
        (wins(one) ? " " + one.name : "") + (rival == claims.end() ? " " + full : "");
    if (!words.empty()) lines.push_back(services::ip_text(one.address) + words);
  }
  return lines;
}

}  // namespace meseta::private_network
