// Network messages are what a master and its agents tell each other about the private network.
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

struct NetworkTerms {
  enum class Tunnel : std::uint8_t { WireGuard, Vxlan };

  IpRange range;
  Tunnel tunnel = Tunnel::WireGuard;

  friend bool operator==(const NetworkTerms&, const NetworkTerms&) = default;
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

// A process with agents. Its tunnel has the UDP port with the number of its TCP port.
struct NetworkPeer {
  Endpoint endpoint;
  std::vector<std::uint64_t> agents;  // As in NetworkEntry. Empty: the peer is forgotten.
  Ip router = 0;                      // 0: it has no private network.
  std::string key;                    // The public one of WireGuard. Empty: it has none yet.

  friend bool operator==(const NetworkPeer&, const NetworkPeer&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.endpoint, self.agents, self.router, self.key);
  }
};

struct NetworkUpdate {
  std::uint64_t revision = 0;
  bool whole = false;  // Other entries are removed, unless they are of `kept` namespaces.
  // Other peers are removed. A new leader does not know the agents that are down, whose instances
  // still run.
  bool has_all_peers = false;
  NetworkTerms terms;
  Endpoint receiver;  // Only if it is whole.
  std::vector<std::string> kept;
  std::vector<NetworkEntry> entries;
  std::vector<std::string> removed;  // Keys of entries.
  std::vector<NetworkPeer> peers;
  std::vector<Endpoint> masters;  // With their stores. Instances must not reach them.
  // These agents have left the cluster, and the leader does not know their peers. The list is
  // appended to the message, so it is not among the fields below.
  std::vector<std::uint64_t> departed = {};

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.revision, self.whole, self.has_all_peers, self.terms, self.receiver,
              self.kept, self.entries, self.removed, self.peers, self.masters);
  }
};

struct NetworkReport {
  static constexpr std::size_t kListMax = 1'000;
  static constexpr std::size_t kFaultsMax = 8;
  static constexpr std::size_t kTextBytesMax = 300;

  std::string obstacle;       // Why it can never have the network.
  std::string failure;        // Why the latest update is not applied.
  std::uint64_t applied = 0;  // A revision.
  Ip router = 0;              // The address that its router has. 0: it has none.
  std::string key;
  std::vector<std::uint32_t> used_ports;  // By programs of its machine. See PublishedPort::key().
  std::vector<Endpoint> unreached;        // Peers that answer no large packet.
  // The next two lists are appended to the message, so they are not among the fields below.
  std::vector<std::uint64_t> silent = {};  // The machines of these agents do not answer at all.
  // Each sentence says what the agent's checks have found wrong with its own machine.
  std::vector<std::string> faults = {};
  std::string why_unchecked = {};  // Why the firewall could not be checked. It is not sent.

  friend bool operator==(const NetworkReport&, const NetworkReport&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.obstacle, self.failure, self.applied, self.router, self.key, self.used_ports,
              self.unreached);
  }
};

[[nodiscard]] std::string to_bytes(const NetworkUpdate& update);
// Returns the bytes of the update with another `receiver`, at the cost of a copy. `bytes` are those
// of the update as it is.
[[nodiscard]] std::string with_receiver(std::string bytes, const NetworkUpdate& update,
                                        const Endpoint& receiver);
[[nodiscard]] std::string to_bytes(const NetworkReport& report);
// None: it is damaged. Texts of both reach the files of programs and terminals, and are checked.
[[nodiscard]] std::optional<NetworkUpdate> read_network_update(std::string_view bytes);
[[nodiscard]] std::optional<NetworkReport> read_network_report(std::string_view bytes);

// Letters, digits and `-._`.
[[nodiscard]] bool is_network_name(std::string_view name);
[[nodiscard]] bool has_valid_names(const NetworkEntry::Joins& joins);

}  // namespace meseta::services
