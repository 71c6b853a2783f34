#include "backends/linux/containers/private_network/router_rules.hpp"

#include <vector>

#include "services/network/network_reach.hpp"
#include "text/page_values.hpp"

namespace meseta::private_network {

namespace {

using services::ip_text;

// The fixed rules of a router's table. The links to instances are named i*, and the tunnel is named
// m*. `ct mark 1` marks a connection whose replies must return through this router. Packets from a
// sender that this router does not know yet are dropped instead of rejected, so that the sender
// retries.
constexpr const char* kEmptyTable = R"(table ip meseta
delete table ip meseta
table ip meseta {
  map services { type ipv4_addr : verdict; }
  map ports { type inet_proto . inet_service : verdict; }
  map senders { type ipv4_addr : verdict; }
  set internal { type ipv4_addr; }
  set allowed { type mark . ipv4_addr; }
  set published { type ipv4_addr . inet_proto . inet_service; }
  set selves { type ipv4_addr . ipv4_addr; }
  set daemons { type ipv4_addr . inet_service; }
  set tunnels { type inet_service; }
  chain refuse {
    meta l4proto tcp reject with tcp reset
    reject
  }
  chain prerouting {
    type nat hook prerouting priority dstnat
    iifname "i*" ip daddr vmap @services
    iifname "up0" meta l4proto . th dport vmap @ports
  }
  chain input {
    type filter hook input priority filter
    iifname "m*" ip protocol icmp accept
    iifname "i*" ip saddr != @internal ip daddr $relay_ip meta l4proto { tcp, udp } th dport 53 accept
    iifname "up0" ct direction reply accept
    iifname != "lo" goto refuse
  }
  chain outgoing {
    ip saddr @internal goto refuse
    ip daddr $range ip daddr != $machine goto refuse
    meta l4proto { tcp, udp } ip daddr . th dport @daemons goto refuse
    udp dport @tunnels goto refuse
    iifname "i*" accept
    drop
  }
  chain forward {
    type filter hook forward priority filter
    tcp flags syn tcp option maxseg size set rt mtu
    ct direction reply accept
    ct state related accept
    ct state invalid drop
    iifname "up0" ct status dnat accept
    oifname "up0" goto outgoing
    iifname "up0" drop
    ip saddr $routers ip daddr . meta l4proto . th dport @published accept
    ip saddr vmap @senders
    drop
  }
  chain postrouting {
    type nat hook postrouting priority srcnat
    oifname "up0" masquerade
    ct mark 1 snat to $own
    ip saddr . ip daddr @selves snat to $own
  }
}
)";

// Returns an nftables expression that picks one of `targets` at random for each new connection.
// `targets` must not be empty.
std::string choice_of(const std::vector<std::string>& targets) {
  std::vector<std::string> numbered;
  numbered.reserve(targets.size());
  for (const std::string& target : targets)
    numbered.push_back(std::to_string(numbered.size()) + " : " + target);
  return "numgen random mod " + std::to_string(targets.size()) + " map { " +
         join_texts(numbered, ", ") + " }";
}

void add_address_rules(Ip address, const std::vector<std::string>& targets, RouterRules& rules) {
  if (address == 0 || targets.empty()) return;
  const std::string chain = "service_" + std::to_string(address);
  rules.chains[chain] = {"dnat to " + (targets.size() == 1 ? targets.front() : choice_of(targets))};
  rules.elements[{"services", ip_text(address)}] = "goto " + chain;
}

void add_port_rules(const services::PublishedPort& port, const services::NetworkEntry& entry,
                    const RouterRules::Context& context, RouterRules& rules) {
  const std::string protocol = port.udp ? "udp" : "tcp";
  for (const services::NetworkEntry::Member& one : entry.members) {
    if (!context.own_agents.contains(one.agent)) continue;
    rules.elements[{"published",
                    ip_text(one.address) + " . " + protocol + " . " + std::to_string(port.to)}];
  }
  std::vector<std::string> targets;
  for (const auto& one : services::targets_of(entry, context.silent_agents)) {
    if (!port.keeps_client_ip || context.own_agents.contains(one.agent))
      targets.push_back(ip_text(one.address) + " . " + std::to_string(port.to));
  }
  if (targets.empty()) return;
  const std::string chain = "port_" + std::to_string(port.key());
  rules.chains[chain] = {"meta l4proto " + protocol +
                         (port.keeps_client_ip ? "" : " ct mark set 1") +
                         " dnat ip addr . port to " + choice_of(targets)};
  rules.elements[{"ports", port_element(port.key())}] = "goto " + chain;
}

void filter_members(const services::NetworkEntry& entry, const RouterRules::Context& context,
                    RouterRules& rules) {
  if (entry.members.empty()) return;
  const services::Reach reach = services::reach_of(entry);
  std::vector<std::string> checks;
  std::string marks;
  for (const std::string& label : reach.carried) {
    const std::string mark = std::to_string(context.number_of(label));
    checks.push_back("meta mark set " + mark +
                     " meta mark . ip daddr @allowed meta mark set 0 accept");
    marks += " " + mark;
  }
  checks.emplace_back("meta mark set 0 goto refuse");
  const std::string chain = "sender_" + std::to_string(context.number_of(marks));
  rules.chains[chain] = std::move(checks);
  rules.users[chain] = 1;
  std::vector<std::string> admitted;
  admitted.reserve(reach.admitted.size());
  for (const services::Reach::Admission& one : reach.admitted)
    admitted.push_back(std::to_string(context.number_of(one.label)));
  for (const services::NetworkEntry::Member& one : entry.members) {
    const std::string address = ip_text(one.address);
    rules.elements[{"senders", address}] = "goto " + chain;
    for (const std::string& mark : admitted) rules.elements[{"allowed", mark + " . " + address}];
    if (!context.own_agents.contains(one.agent)) continue;
    rules.elements[{"selves", address + " . " + address}];
    if (services::are_all_internal(entry.membership.networks))
      rules.elements[{"internal", address}];
  }
}

// Returns an nft script that adds or deletes (`verb`) the elements in `sets`, with one line per
// set.
std::string element_lines(const char* verb,
                          const std::map<std::string, std::vector<std::string>>& sets) {
  std::string lines;
  for (const auto& [set, elements] : sets) {
    lines += std::string(verb) + " element ip meseta " + set + " { " + join_texts(elements, ", ") +
             " }\n";
  }
  return lines;
}

}  // namespace

std::string port_element(std::uint32_t key) {
  return (key > UINT16_MAX ? "udp . " : "tcp . ") + std::to_string(key & UINT16_MAX);
}

RouterRules RouterRules::of(const services::NetworkEntry& entry, const Context& context) {
  RouterRules rules;
  filter_members(entry, context, rules);
  std::vector<std::string> serving;
  for (const auto& one : services::targets_of(entry, context.silent_agents))
    serving.push_back(ip_text(one.address));
  add_address_rules(entry.address, serving, rules);
  for (const services::NetworkEntry::Index& index : entry.indexes) {
    if (index.member != 0) add_address_rules(index.address, {ip_text(index.member)}, rules);
  }
  for (const services::PublishedPort& port : entry.published)
    add_port_rules(port, entry, context, rules);
  return rules;
}

RouterRules RouterRules::blocking(const std::set<Endpoint>& daemons) {
  RouterRules rules;
  for (const Endpoint& one : daemons) {
    rules.elements[{"daemons", ip_text(one.ip) + " . " + std::to_string(one.port)}];
    // Block the tunnel's port at every address. VXLAN accepts packets at any address of a machine,
    // and an instance could put any sender into such a packet.
    rules.elements[{"tunnels", std::to_string(one.port)}];
  }
  return rules;
}

void RouterRules::add(RouterRules other) {
  elements.merge(other.elements);
  chains.merge(other.chains);
  for (const auto& [chain, count] : other.users) users[chain] += count;
}

std::string empty_table_script(const services::IpRange& range, const RouterAddresses& addresses) {
  return "define range = " + range.text() + "\ndefine routers = " + range.routers().text() +
         "\ndefine relay_ip = " + ip_text(range.gateway()) +
         "\ndefine own = " + ip_text(addresses.own) +
         "\ndefine machine = " + ip_text(addresses.machine) + "\n" + kEmptyTable;
}

// Elements are deleted before chains, because a chain can be deleted only when no element refers to
// it.
std::string change_script(const RouterRules& before, const RouterRules& after) {
  std::map<std::string, std::vector<std::string>> gone;
  std::map<std::string, std::vector<std::string>> added;
  const auto has = [](const auto& map, const auto& key, const auto& value) {
    const auto found = map.find(key);
    return found != map.end() && found->second == value;
  };
  for (const auto& [key, value] : before.elements) {
    if (!has(after.elements, key, value)) gone[key.first].push_back(key.second);
  }
  for (const auto& [key, value] : after.elements) {
    if (!has(before.elements, key, value))
      added[key.first].push_back(key.second + (value.empty() ? "" : " : " + value));
  }
  std::string script = element_lines("delete", gone);
  for (const auto& [name, rules] : before.chains) {
    if (!has(after.chains, name, rules)) script += "flush chain ip meseta " + name + "\n";
    if (!after.chains.contains(name)) script += "delete chain ip meseta " + name + "\n";
  }
  for (const auto& [name, rules] : after.chains) {
    if (!before.chains.contains(name)) script += "add chain ip meseta " + name + "\n";
    if (has(before.chains, name, rules)) continue;
    for (const std::string& rule : rules)
      script += "add rule ip meseta " + name + " " + rule + "\n";
  }
  return script + element_lines("add", added);
}

}  // namespace meseta::private_network
