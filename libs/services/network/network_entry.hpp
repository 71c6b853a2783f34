// A NetworkEntry is everything that agents know about one service or job in the private network.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "services/state.hpp"

namespace meseta::services {

struct NetworkEntry {
  struct Member {
    Ip address = 0;
    std::uint64_t agent = 0;  // The instance's agent, as AgentId::word().
    // True if connections to the service's address and to its published ports are routed to this
    // instance.
    bool serves = false;

    friend bool operator==(const Member&, const Member&) = default;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      visit_all(v, self.address, self.agent, self.serves);
    }
  };
  // An Index is the fixed address behind a name such as `db-0`, and the instance that it leads to.
  struct Index {
    Ip address = 0;
    // The address of the instance that currently has this index, or 0 if there is no such instance.
    Ip member = 0;

    friend bool operator==(const Index&, const Index&) = default;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      visit_all(v, self.address, self.member);
    }
  };
  // The facts from which network_reach.hpp derives which other services this service can reach.
  // Agents older than 0.4.0 do not know these fields, so a NetworkUpdate encodes them after all its
  // other fields.
  struct Membership {
    // A text that identifies the owner of the namespace, so equal texts mean the same owner. It has
    // no value if the owner is unknown.
    std::optional<std::string> owner = {};
    std::string project = {};
    std::vector<JoinedNetwork> networks = {};
    // The namespaces whose service names this service agrees to see in its hosts file.
    std::vector<std::string> accepted_namespaces = {};
    // The names of this service that still need another namespace's consent, each as
    // `NAMESPACE/NAME`.
    std::vector<std::string> pending_consent = {};

    friend bool operator==(const Membership&, const Membership&) = default;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      visit_all(v, self.owner, self.project, self.networks, self.accepted_namespaces,
                self.pending_consent);
    }
  };

  std::string space;
  std::string service;
  Ip address = 0;  // The address of the service as a whole. It is 0 for a job.
  // Further names of the service. The list includes the aliases for individual networks, which an
  // agent older than 0.4.0 applies in all networks.
  std::vector<std::string> aliases;
  std::vector<std::string> allowed;
  std::vector<PublishedPort> published;
  std::vector<Index> indexes;
  std::vector<Member> members;  // All instances of the service that may be running.
  bool is_single = false;       // True if the service is meant to have exactly one instance.
  Membership membership = {};

  [[nodiscard]] std::string key() const { return space + "/" + service; }

  friend bool operator==(const NetworkEntry&, const NetworkEntry&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.space, self.service, self.address, self.aliases, self.allowed, self.published,
              self.indexes, self.members, self.is_single);
  }
};

// Returns the entry for the service, or nothing if neither the service nor any of its instances has
// an address in the private network. The caller must set `membership.owner`.
[[nodiscard]] std::optional<NetworkEntry> network_entry_of(const std::string& space,
                                                           const Service& service);

// Returns an error if two services have the same name or publish the same port in the private
// network, or if a service `uses` another service that it cannot reach.
[[nodiscard]] Result<void> check_private_network(const State& state);

// Formats a published port as `80` or `53/udp`. `key` is the result of PublishedPort::key().
[[nodiscard]] std::string port_text(std::uint32_t key);

}  // namespace meseta::services
