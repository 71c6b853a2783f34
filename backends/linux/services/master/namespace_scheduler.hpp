// NamespaceScheduler is all namespaces of one leader, in a thread of their own.
//
//     turns ... --> batch --> the master stores it, then acts on it --> confirm() --> next batch
//
// The policies go on while a batch is stored, so a slow store makes batches larger, not more.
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
  // Of the tasks of all versions, with their files: in one namespace, and in all together.
  static constexpr std::size_t kTaskBytesMax = 32U << 20U;
  static constexpr std::size_t kAllTaskBytesMax = 128U << 20U;

  struct Options {
    SecretsKey key;
    bool preemption = false;
    std::function<void(NamespaceBatch)> pass;  // The first batch has all views.
    services::AgentTimeouts agent_timeouts = {};
    services::IpRange private_range = {};
  };

  NamespaceScheduler(Reactor& reactor, Options options, RegistryEntries entries,
                     const ClusterNews& news);

  void hear(const ClusterNews& news);
  void hear(const std::vector<SubscriptionEvent>& events);
  void hear(const DataMessage& answer);
  void order(NamespaceOrder order);
  void set_listings(const std::string& name, ListingProgress progress);
  [[nodiscard]] NamespaceCopy copy(const std::string& name,
                                   const std::set<std::string>& only) const;
  void confirm() { passing_ = false; }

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
  void find_lost_ones();
  void show_lone_volumes();
  [[nodiscard]] bool has_volumes_of(const std::string& name, const std::string& principal) const;

  // These are in namespace_orders.cpp.
  [[nodiscard]] ChangeOutcome carry_out(NamespaceOrder& order);
  [[nodiscard]] ChangeOutcome create(NamespaceOrder& order);
  [[nodiscard]] Result<NamespaceHead> adopted_head(const NamespaceOrder& order) const;
  [[nodiscard]] Result<std::string> change(Member& member, const NamespaceChange& asked);
  // Whether the ports that `stack` newly publishes are free.
  [[nodiscard]] Result<void> check_published(const std::string& name,
                                             const services::Stack& stack) const;
  // Whether the state can be stored in place of one of `bytes`. Returns its own.
  [[nodiscard]] Result<std::size_t> admit(const NamespaceHead& head, const services::State& state,
                                          std::size_t bytes);
  [[nodiscard]] static std::size_t task_bytes(const services::State& state);

  std::function<void(NamespaceBatch)> pass_;
  api::PreemptionNotice preemption_;
  NamespaceBatch batch_;
  bool passing_ = false;
  bool passed_ = false;
  std::map<std::uint64_t, MasterLink::Listener> listeners_;  // By subscription.
  std::uint64_t subscriptions_ = 0;
  std::uint64_t editions_;
  AnswerLog answers_;
  services::AddressPool pool_;
  HostedNamespace::Shared shared_;
  std::map<std::string, Member> members_;
  std::map<std::string, ViewMaker> lone_volumes_;  // Of names that have no namespace.
  bool rearranged_ = true;                         // Since those were looked for.
};

}  // namespace meseta
