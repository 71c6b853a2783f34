// HostedNamespace runs one namespace inside the leading master. It owns the namespace's services
// policy and its framework.
//
//     changes, events, timers --> turns of the policy --> collect(): entries, calls, view
//
// A namespace whose registry entries cannot be read is locked. A locked namespace does not
// subscribe and writes nothing. So its instances keep running, and a master that can read the
// entries later finds them unchanged.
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
  // The objects that all namespaces share. This struct must outlive the namespaces.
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

  // Call either load() or create() before any other function.
  void load(const RegistryEntries& entries);
  void create(NamespaceHead head, services::State state);

  [[nodiscard]] const NamespaceHead& head() const { return head_; }
  [[nodiscard]] const services::State& state() const { return policy_->state(); }
  // Returns the reason why the namespace is locked, or an empty string if it is not locked.
  [[nodiscard]] const std::string& lock_reason() const { return lock_reason_; }

  [[nodiscard]] Result<std::string> change(const services::Change& change,
                                           services::ChangeFacts facts);
  void set_listings(ListingProgress progress);
  void receive(const ClusterUpdate& update);
  // Handles an agent's answer to an order about a volume. The answer is ignored unless the volume
  // belongs to this namespace and is on that agent.
  void receive(AgentId agent, const services::DataAnswer& answer);
  void receive(AgentId agent, const services::PathAnswer& answer);
  // Called when an operator has removed the namespace's framework. The effect is that of `meseta
  // down` for all of its services.
  void note_teardown();
  void tick();  // Must be called once a second.

  // Adds the entries, calls and view that have changed since the last call to `batch`. Returns
  // false if nothing is left of the namespace, and the caller must then call end().
  [[nodiscard]] bool collect(NamespaceBatch& batch);
  void end(NamespaceBatch& batch);

 private:
  void run(services::State state);
  [[nodiscard]] std::string host_of_volume(const std::string& id, const std::string& role) const;
  [[nodiscard]] std::string host_of_copy(const std::string& id, const std::string& role,
                                         const std::vector<services::DataVolume>& known) const;
  void send_order(AgentId agent, const services::DataOrder& order);
  void ask_for_paths(AgentId agent, services::PathQuestion question);
  void update_agents();
  void update_networks();
  void update_views();
  void subscribe();
  void handle_refusal();
  void update_head();
  [[nodiscard]] services::Publication publication();
  [[nodiscard]] bool has_ended() const;
  [[nodiscard]] NamespaceView base_view();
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
  std::string lock_reason_;
  std::unique_ptr<services::ServicesPolicy> policy_;
  RemoteFramework framework_;
  // The subscription holds the framework id and the roles, which update_head() copies to `head_`.
  services::FrameworkSubscription subscription_;
  ListingProgress listings_;
  // The orders for agents that were issued since the last collect().
  std::vector<DataMessage> orders_;
  // After an election, the time until which the namespace waits for the clients of its listings to
  // reconnect. Zero if it is not waiting.
  Time clients_awaited_until_;
  // True if the policy was told that the listings are not current, and so must be woken when they
  // are.
  bool awaits_listings_ = false;
  // True if the policy was told that the agents do not route to an instance yet, and so must be
  // woken when they do.
  bool awaits_routes_ = false;
  std::uint64_t agents_revision_ = 0;
  std::uint64_t ips_revision_ = 0;
  std::uint64_t ticks_ = 0;
  bool dirty_ = true;  // True if something may have changed since the last collect().
  // True if the namespace's owner, its networks or the abilities of agents have changed, so that
  // the views of all services must be rebuilt.
  bool network_changed_ = false;
  // True if the policy was replaced since the last collect(), so that the revisions of its services
  // cannot be compared with earlier ones.
  bool policy_replaced_ = true;
};

}  // namespace meseta
