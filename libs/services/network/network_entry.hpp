// A NetworkEntry is all that agents know of one service or job in the private network.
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
    std::uint64_t agent = 0;  // AgentId::word().
    bool serves = false;      // The address of the service and its published ports lead to it.

    friend bool operator==(const Member&, const Member&) = default;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      visit_all(v, self.address, self.agent, self.serves);
    }
  };
  // What `db-0` stands for.
  struct Index {
    Ip address = 0;
    Ip member = 0;  // 0: it has no instance.

    friend bool operator==(const Index&, const Index&) = default;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      visit_all(v, self.address, self.member);
    }
  };
  // The facts from which network_reach.hpp derives whom the service reaches. Agents before 0.4.0 do
  // not know them, so a NetworkUpdate has them after all its other fields.
  struct Joins {
    // Namespaces with the same text have the same owner. Empty if the owner is not known.
    std::optional<std::string> owner = {};
    std::string project = {};
    std::vector<JoinedNetwork> networks = {};
    std::vector<std::string> calls = {};     // The namespaces whose names the service accepts.
    std::vector<std::string> unagreed = {};  // Its names that need consent, as `NAMESPACE/NAME`.

    friend bool operator==(const Joins&, const Joins&) = default;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      visit_all(v, self.owner, self.project, self.networks, self.calls, self.unagreed);
    }
  };

  std::string space;
  std::string service;
  Ip address = 0;  // A job has none.
  // With the aliases of its networks, which an agent before 0.4.0 applies in all networks.
  std::vector<std::string> aliases;
  std::vector<std::string> allowed;
  std::vector<PublishedPort> published;
  std::vector<Index> indexes;
  std::vector<Member> members;  // All instances that may run.
  bool is_single = false;       // It wants one instance.
  Joins joins = {};

  [[nodiscard]] std::string key() const { return space + "/" + service; }

  friend bool operator==(const NetworkEntry&, const NetworkEntry&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.space, self.service, self.address, self.aliases, self.allowed, self.published,
              self.indexes, self.members, self.is_single);
  }
};

// None: it has no address in that network. The caller sets the owner.
[[nodiscard]] std::optional<NetworkEntry> network_entry_of(const std::string& space,
                                                           const Service& service);

// Refuses names and ports that two services have, and `uses` that cannot be reached.
[[nodiscard]] Result<void> check_private_network(const State& state);

// `80`, or `53/udp`. `key`: see PublishedPort.
[[nodiscard]] std::string port_text(std::uint32_t key);

}  // namespace meseta::services
