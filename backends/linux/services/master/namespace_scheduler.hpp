// NamespaceScheduler runs all namespaces of one leader, in a thread that is separate from the
// master's.
//
//     turns ... --> batch --> the master stores and acts on it --> confirm_batch() --> next batch
//
// The policies keep running while a batch is being stored, so a slow store leads to larger batches,
// not to more of them.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "backends/linux/services/master/answer_log.hpp"
#include "backends/linux/services/master/hosted_namespace.hpp"
#include "services/network/address_pool.hpp"

namespace meseta {

class NamespaceScheduler final : private services::AddressPool::Users {
 public:
  static constexpr std::size_t kNamespacesMax = 1'000;
  // The maximum total size of the tasks of all versions, including their files. kTaskBytesMax
  // applies to one namespace, and kAllTaskBytesMax to all namespaces together.
  static constexpr std::size_t kTaskBytesMax = 32U << 20U;
  static constexpr std::size_t kAllTaskBytesMax = 128U << 20U;

  struct Options {
    SecretsKey key;
    bool preemption = false;
    // Passes a batch to the master. The first batch contains the views of all namespaces.
    std::function<void(NamespaceBatch)> pass;
    services::AgentTimeouts agent_timeouts = {};
    services::IpRange private_range = {};
  };

  NamespaceScheduler(Reactor& reactor, Options options, RegistryEntries entries,
                     const ClusterUpdate& update);

  void receive(const ClusterUpdate& update);
  void receive(const std::vector<SubscriptionEvent>& events);
  void receive(const DataMessage& answer);
  void submit(NamespaceOrder order);
  void set_listings(const std::string& name, ListingProgress progress);
  [[nodiscard]] NamespaceCopy copy(const std::string& name,
                                   const std::set<std::string>& only) const;
  void confirm_batch() { passing_ = false; }

 private:
  class Link;

  struct Member {
    std::unique_ptr<HostedNamespace> space;
    std::uint64_t edition = 0;
    std::size_t task_bytes = 0;
  };

  Member& add(const std::string& name);
  void mark_all(services::AddressPool& pool) const override;
  void tick();
  void pass_batch();
  void recreate_lost_namespaces();
  void show_orphan_volumes();
  [[nodiscard]] bool has_volumes_of(const std::string& name, const std::string& principal) const;

  // The following functions are defined in namespace_orders.cpp.
  [[nodiscard]] ChangeOutcome execute(NamespaceOrder& order);
  [[nodiscard]] ChangeOutcome create(NamespaceOrder& order);
  [[nodiscard]] Result<NamespaceHead> adopted_head(const NamespaceOrder& order) const;
  [[nodiscard]] Result<std::string> change(Member& member, const NamespaceChange& asked);
  // Returns an error unless the ports that `stack` newly publishes in the namespace `name` are
  // free.
  [[nodiscard]] Result<void> check_published(const std::string& name,
                                             const services::Stack& stack) const;
  // Checks that `state` can be stored: its secrets can be encrypted, and its tasks fit within the
  // size limits. `bytes` is the size of the tasks in the state that it replaces. Returns the size
  // of the tasks in `state`.
  [[nodiscard]] Result<std::size_t> admit(const NamespaceHead& head, const services::State& state,
                                          std::size_t bytes);
  [[nodiscard]] static std::size_t task_bytes(const services::State& state);

  std::function<void(NamespaceBatch)> pass_;
  api::PreemptionNotice preemption_;
  NamespaceBatch batch_;
  bool passing_ = false;
  bool passed_ = false;
  // The listener of each subscription, keyed by the subscription's number.
  std::map<std::uint64_t, MasterLink::Listener> listeners_;
  std::uint64_t subscriptions_ = 0;
  std::uint64_t editions_;
  AnswerLog answers_;
  services::AddressPool pool_;
  HostedNamespace::Shared shared_;
  std::map<std::string, Member> members_;
  // The views for names that still have volumes but no namespace, keyed by name.
  std::map<std::string, ViewMaker> orphan_volumes_;
  // True if namespaces or volumes have changed since `orphan_volumes_` was last updated.
  bool orphans_stale_ = true;
};

}  // namespace meseta
