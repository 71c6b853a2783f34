// These are the messages that a master and its agents exchange about the private network.
//
//     agent  --NetworkReport-->  master     when a session begins, and when the report changes
//     agent  <--NetworkUpdate--  master     first the whole table, then each change
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "services/network/ip_range.hpp"
#include "services/network/network_entry.hpp"

namespace meseta::services {

struct NetworkSettings {
  enum class Tunnel : std::uint8_t { WireGuard, Vxlan };

  IpRange range;
  Tunnel tunnel = Tunnel::WireGuard;

  friend bool operator==(const NetworkSettings&, const NetworkSettings&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.range, self.tunnel);
  }
};

struct Endpoint {
  Ip ip = 0;
  std::uint16_t port = 0;

  [[nodiscard]] std::string text() const { return ip_text(ip) + ":" + std::to_string(port); }

  friend auto operator<=>(const Endpoint&, const Endpoint&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.ip, self.port);
  }
};

// A NetworkPeer is a process that runs one or more agents. Its tunnel uses the UDP port with the
// same number as its TCP port.
struct NetworkPeer {
  Endpoint endpoint;
  // The agents of the process, each as AgentId::word(). In an update, an empty list means that the
  // peer is to be removed.
  std::vector<std::uint64_t> agents;
  // The address of the peer's router, or 0 if the peer is not in the private network.
  Ip router = 0;
  std::string key;  // The peer's public WireGuard key. Empty if the peer has no key yet.

  friend bool operator==(const NetworkPeer&, const NetworkPeer&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.endpoint, self.agents, self.router, self.key);
  }
};

struct NetworkUpdate {
  std::uint64_t revision = 0;
  // True if the update contains the whole table. The agent then removes all other entries, except
  // for the entries of the namespaces in `kept_namespaces`.
  bool is_full_table = false;
  // True if `peers` is complete, so that the agent removes all other peers. It is false at first
  // with a new leader, which does not know the agents that are down but whose instances still run.
  bool has_all_peers = false;
  NetworkSettings settings;
  // The endpoint of the peer that receives this update. It is set only if `is_full_table` is true.
  Endpoint receiver;
  std::vector<std::string> kept_namespaces;
  std::vector<NetworkEntry> entries;
  std::vector<std::string> removed;  // The NetworkEntry::key() of each entry that has been removed.
  std::vector<NetworkPeer> peers;
  // The endpoints of the masters and of their stores. Instances must not be able to reach these
  // endpoints.
  std::vector<Endpoint> masters;
  // The agents that have left the cluster, and whose peers the leader may not know. The list is
  // appended to the encoded message, so visit_fields() does not include it.
  std::vector<std::uint64_t> departed = {};

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.revision, self.is_full_table, self.has_all_peers, self.settings,
              self.receiver, self.kept_namespaces, self.entries, self.removed, self.peers,
              self.masters);
  }
};

struct NetworkReport {
  static constexpr std::size_t kListMax = 1'000;
  static constexpr std::size_t kFaultsMax = 8;
  static constexpr std::size_t kTextBytesMax = 300;

  std::string problem;  // The reason why the agent can never join the private network, or empty.
  std::string failure;  // The reason why the agent could not apply the latest update, or empty.
  std::uint64_t applied = 0;  // The revision of the latest update that the agent has applied.
  Ip router = 0;              // The address of the agent's router, or 0 if the agent has no router.
  std::string key;
  // The ports that other programs on the agent's machine already use, each as PublishedPort::key().
  std::vector<std::uint32_t> used_ports;
  std::vector<Endpoint> unreached;  // The peers that do not answer large packets from this agent.
  // `silent` and `faults` are appended to the encoded message, so visit_fields() does not include
  // them.
  //
  // The agents whose machines do not answer this agent's probes at all.
  std::vector<std::uint64_t> silent = {};
  // Messages about the problems that the agent's checks have found on its own machine.
  std::vector<std::string> faults = {};
  // The reason why the firewall could not be checked, or empty. This field is not sent to the
  // master.
  std::string why_unchecked = {};

  friend bool operator==(const NetworkReport&, const NetworkReport&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.problem, self.failure, self.applied, self.router, self.key, self.used_ports,
              self.unreached);
  }
};

[[nodiscard]] std::string to_bytes(const NetworkUpdate& update);
// Returns the encoding of `update` with `receiver` as its receiver. `bytes` must be
// to_bytes(update). This only costs a copy, instead of encoding the update again.
[[nodiscard]] std::string with_receiver(std::string bytes, const NetworkUpdate& update,
                                        const Endpoint& receiver);
[[nodiscard]] std::string to_bytes(const NetworkReport& report);
// These two functions decode a message, or return nothing if it is malformed. They validate the
// strings in the message, because these strings end up in programs' files and on terminals.
[[nodiscard]] std::optional<NetworkUpdate> read_network_update(std::string_view bytes);
[[nodiscard]] std::optional<NetworkReport> read_network_report(std::string_view bytes);

// Returns true if `name` is a valid name in the private network. It must have 1 to 189 characters,
// which are letters, digits, `-`, `.` or `_`.
[[nodiscard]] bool is_network_name(std::string_view name);
[[nodiscard]] bool has_valid_names(const NetworkEntry::Membership& joins);

}  // namespace meseta::services
