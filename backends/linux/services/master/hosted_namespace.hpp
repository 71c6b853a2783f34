// HostedNamespace is one namespace in its master: the policy of services and its framework.
//
//     changes, events, timers --> turns of the policy --> collect(): entries, calls, view
//
// One whose entries cannot be read is locked. It does not subscribe and writes nothing, so its
// instances run on, and a master that can read them finds them as they were.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "backends/linux/services/common/remote_framework.hpp"
#include "backends/linux/services/master/known_cluster.hpp"
#include "backends/linux/services/master/namespace_entries.hpp"
#include "backends/linux/services/master/view_maker.hpp"
#include "services/framework_subscription.hpp"
#include "services/network/network_directory.hpp"

namespace meseta {

class HostedNamespace {
 public:
  // What all namespaces share. It must outlive them.
  struct Shared {
    Reactor& reactor;
    RemoteFramework::Ports ports{reactor};
    RemoteFramework::Connect connect;
    SecretsKey key;
    KnownCluster cluster;
    services::AgentTimeouts agent_timeouts;
    services::AddressPool* address_pool = nullptr;
    services::NetworkDirectory networks = {};
  };

  HostedNamespace(Shared& shared, std::string name);

  // One of these two comes first.
  void load(const RegistryEntries& entries);
  void create(NamespaceHead head, services::State state);

  [[nodiscard]] const NamespaceHead& head() const { return head_; }
  [[nodiscard]] const services::State& state() const { return policy_->state(); }
  [[nodiscard]] const std::string& lock() const { return lock_; }  // Empty: it is not locked.

  [[nodiscard]] Result<std::string> change(const services::Change& change,
                                           services::ChangeFacts facts);
  void set_listings(ListingProgress progress);
  void hear(const ClusterNews& news);
  // It counts only if that agent has the volume.
  void hear(AgentId agent, const services::DataAnswer& answer);
  void hear(AgentId agent, const services::PathAnswer& answer);
  // An operator has removed its framework. That is `down` for all its services.
  void note_teardown();
  void tick();  // Each second.

  // Adds what has happened since the last call. False: nothing is left of it, and end() must
  // follow.
  [[nodiscard]] bool collect(NamespaceBatch& batch);
  void end(NamespaceBatch& batch);

 private:
  void run(services::State state);
  [[nodiscard]] std::string host_of_volume(const std::string& id, const std::string& role) const;
  [[nodiscard]] std::string host_of_copy(const std::string& id, const std::string& role,
                                         const std::vector<services::DataVolume>& known) const;
  void send_order(AgentId agent, const services::DataOrder& order);
  void ask_for_paths(AgentId agent, services::PathQuestion question);
  void tell_agents();
  void list_networks();
  void follow_state();
  void subscribe();
  void follow_refusal();
  void update_head();
  [[nodiscard]] services::Publication publication();
  [[nodiscard]] bool is_over() const;
  [[nodiscard]] NamespaceView frame();
  [[nodiscard]] std::vector<UnknownVolume> unknown_volumes();
  [[nodiscard]] std::vector<std::string> problems() const;
  void add_network_problems(std::vector<std::string>& all) const;
  [[nodiscard]] Time now() const { return shared_.reactor.clock().now(); }

  Shared& shared_;
  std::string name_;
  NamespaceHead head_;
  services::NetworkDirectory::Owner owner_;
  NamespaceEntries entries_;
  ViewMaker views_;
  std::string lock_;
  std::unique_ptr<services::ServicesPolicy> policy_;
  RemoteFramework framework_;
  services::FrameworkSubscription subscription_;  // It has the id and the roles for head_.
  ListingProgress listings_;
  std::vector<DataMessage> orders_;  // Since collect().
  Time clients_awaited_until_;       // 0: none are.
  bool holds_back_ = false;          // The policy was told that the listings are not current.
  bool awaits_routes_ = false;       // The same for the tables of the agents.
  std::uint64_t agents_revision_ = 0;
  std::uint64_t ips_revision_ = 0;
  std::uint64_t ticks_ = 0;
  bool touched_ = true;            // Since collect().
  bool has_network_news_ = false;  // Its owner or the abilities of agents have changed.
  bool renewed_ = true;            // The revisions of its services are those of another policy.
};

}  // namespace meseta
