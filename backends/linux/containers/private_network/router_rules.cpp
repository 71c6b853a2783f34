#include "backends/linux/containers/private_network/router_rules.hpp"

#include <vector>

#include "text/page_values.hpp"

namespace meseta::private_network {

namespace {

using services::ip_text;

// Instances have the links i*, and the tunnel is m*. `ct mark 1`: the reply must come back here.
// A sender that this router does not know yet gets no refusal, so that it tries again.
constexpr const char* kEmptyTable = R"(table ip meseta
delete table ip meseta
table ip meseta {
  map services { type ipv4_addr : verdict; }
  map ports { type inet_proto . inet_service : verdict; }
  map spaces { type ipv4_addr : mark; }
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
    iifname != "lo" goto refuse
  }
  chain outgoing {
    ip daddr $range goto refuse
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
    meta mark set 0 meta mark set ip saddr map @spaces
    meta mark . ip daddr @allowed meta mark set 0 accept
    meta mark 0 drop
    goto refuse
  }
  chain postrouting {
    type nat hook postrouting priority srcnat
    oifname "up0" masquerade
    ct mark 1 snat to $own
    ip saddr . ip daddr @selves snat to $own
  }
}
)";

// Each new connection goes to one of them at random. They are not empty.
std::string choice_of(const std::vector<std::string>& targets) {
  std::vector<std::string> numbered;
  numbered.reserve(targets.size());
  for (const std::string& target : targets)
    numbered.push_back(std::to_string(numbered.size()) + " : " + target);
  return "numgen random mod " + std::to_string(targets.size()) + " map { " +
         separated(numbered, ", ") + " }";
}

void lead_address(Ip address, const std::vector<std::string>& targets, RouterRules& rules) {
  if (address == 0 || targets.empty()) return;
  const std::string chain = "service_" + std::to_string(address);
  rules.chains[chain] = "dnat to " + (targets.size() == 1 ? targets.front() : choice_of(targets));
  rules.elements[{"services", ip_text(address)}] = "goto " + chain;
}

void lead_port(const services::PublishedPort& port, const services::NetworkEntry& entry,
               const std::set<std::uint64_t>& own_agents, RouterRules& rules) {
  const std::string protocol = port.udp ? "udp" : "tcp";
  std::vector<std::string> targets;
  for (const services::NetworkEntry::Member& one : entry.members) {
    const std::string address = ip_text(one.address);
    const bool is_own = own_agents.contains(one.agent);
    if (is_own)
      rules.elements[{"published", address + " . " + protocol + " . " + std::to_string(port.to)}];
    if (one.serves && (is_own || !port.keeps_client))
      targets.push_back(address + " . " + std::to_string(port.to));
  }
  if (targets.empty()) return;
  const std::string chain = "port_" + std::to_string(port.key());
  rules.chains[chain] = "meta l4proto " + protocol + (port.keeps_client ? "" : " ct mark set 1") +
                        " dnat ip addr . port to " + choice_of(targets);
  rules.elements[{"ports", port_element(port.key())}] = "goto " + chain;
}

// One line for each set.
std::string element_lines(const char* verb,
                          const std::map<std::string, std::vector<std::string>>& sets) {
  std::string lines;
  for (const auto& [set, elements] : sets) {
    lines += std::string(verb) + " element ip meseta " + set + " { " + separated(elements, ", ") +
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
  const std::string own = std::to_string(context.number_of(entry.space));
  std::vector<std::string> senders{own};
  for (const std::string& space : entry.allowed)
    senders.push_back(std::to_string(context.number_of(space)));
  std::vector<std::string> serving;
  for (const services::NetworkEntry::Member& one : entry.members) {
    const std::string address = ip_text(one.address);
    rules.elements[{"spaces", address}] = own;
    for (const std::string& sender : senders) rules.elements[{"allowed", sender + " . " + address}];
    if (context.own_agents.contains(one.agent))
      rules.elements[{"selves", address + " . " + address}];
    if (one.serves) serving.push_back(address);
  }
  lead_address(entry.address, serving, rules);
  for (const services::NetworkEntry::Index& index : entry.indexes) {
    if (index.member != 0) lead_address(index.address, {ip_text(index.member)}, rules);
  }
  for (const services::PublishedPort& port : entry.published)
    lead_port(port, entry, context.own_agents, rules);
  return rules;
}

RouterRules RouterRules::closing(const std::set<Endpoint>& daemons) {
  RouterRules rules;
  for (const Endpoint& one : daemons) {
    rules.elements[{"daemons", ip_text(one.ip) + " . " + std::to_string(one.port)}];
    // VXLAN takes packets at each address of a machine, and they could have any sender.
    rules.elements[{"tunnels", std::to_string(one.port)}];
  }
  return rules;
}

void RouterRules::add(RouterRules other) {
  elements.merge(other.elements);
  chains.merge(other.chains);
}

std::string empty_table_script(const services::IpRange& range, Ip own) {
  return "define range = " + range.text() + "\ndefine routers = " + range.routers().text() +
         "\ndefine own = " + ip_text(own) + "\n" + kEmptyTable;
}

// A chain can be deleted only when no element leads to it.
std::string change_script(const RouterRules& before, const RouterRules& after) {
  std::map<std::string, std::vector<std::string>> gone;
  std::map<std::string, std::vector<std::string>> added;
  const auto has = [](const auto& map, const auto& key, const std::string& value) {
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
  for (const auto& [name, rule] : before.chains) {
    if (!has(after.chains, name, rule)) script += "flush chain ip meseta " + name + "\n";
    if (!after.chains.contains(name)) script += "delete chain ip meseta " + name + "\n";
  }
  for (const auto& [name, rule] : after.chains) {
    if (!before.chains.contains(name)) script += "add chain ip meseta " + name + "\n";
    if (!has(before.chains, name, rule)) script += "add rule ip meseta " + name + " " + rule + "\n";
  }
  return script + element_lines("add", added);
}

}  // namespace meseta::private_network
