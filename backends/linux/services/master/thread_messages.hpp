// Thread messages are the values that the master's thread and the namespaces' thread send to each
// other.
//
//     master   --ClusterUpdate, NamespaceOrder, SubscriptionEvent-->   namespaces
//              <---------------NamespaceBatch-----------------------
//
// No message shares a Ref or a Text with its sender, because their reference counts are not atomic.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/io/store/registry_store.hpp"
#include "backends/linux/services/master/namespace_change.hpp"
#include "backends/linux/services/master/namespace_owners.hpp"
#include "backends/linux/services/master/namespace_view.hpp"
#include "backends/linux/services/master/network_change.hpp"
#include "services/abilities/abilities.hpp"

namespace meseta {

struct SeenFramework {
  std::string id;
  std::string name;
  std::string principal;
  std::string user;
  std::vector<std::string> roles;
  bool has_tasks = false;

  friend bool operator==(const SeenFramework&, const SeenFramework&) = default;
};

struct SeenVolume {
  std::string mark;
  std::string name;  // The name of the framework that created the volume.
  std::string principal;
  UnknownVolume shown;
  std::string role;
  bool offered = false;  // True if the volume's agent is connected and not deactivated.

  friend bool operator==(const SeenVolume&, const SeenVolume&) = default;
};

// The changes in the master's tables since the previous ClusterUpdate.
struct ClusterUpdate {
  struct Agent {
    std::string id;
    std::string info;  // An encoded AgentInfo. Empty if the agent has disconnected.
    bool offered = false;
  };

  std::vector<Agent> agents;
  std::map<std::string, std::vector<std::string>>
      tasks;  // The names of the tasks on agents that have just registered, keyed by framework id.
  // All frameworks that are marked as namespaces. Nullopt if the list has not changed.
  std::optional<std::vector<SeenFramework>> frameworks;
  // All volumes of services, except for the volumes of state folders. Nullopt if the list has not
  // changed.
  std::optional<std::vector<SeenVolume>> volumes;
  NetworkChange network;
  // An encoded AgentInfo for each agent of the registry that is not connected.
  std::optional<std::vector<std::string>> absent_agents;
  // The abilities of the agents. Null if they have not changed.
  std::shared_ptr<const services::ClusterAbilities> abilities = {};
  std::optional<std::vector<services::QuotaLimit>> quota_limits = {};
  std::optional<NamespaceOwners> owners = {};

  [[nodiscard]] bool empty() const {
    return agents.empty() && !frameworks && !volumes && network.empty() && !absent_agents &&
           !abilities && !quota_limits && !owners;
  }
};

// A requested change, together with the facts from the master's tables that are needed to check it.
struct NamespaceOrder {
  std::uint64_t ticket = 0;
  NamespaceChange change;
  std::string
      conflicting_id;  // The id of another framework that has the namespace's name, or empty.
  // The id of the namespace's framework if that framework was torn down, and empty otherwise.
  std::string removed_id;
  // The framework that the change wants to adopt, if it exists and is not a namespace already.
  std::optional<SeenFramework> adoptee;
};

struct SubscriptionCall {
  enum class Kind : std::uint8_t { Subscribe, Other, Close };

  std::uint64_t subscription = 0;
  Kind kind = Kind::Other;
  std::string body;
  Duration pause;  // How long to wait after this call before making the next one.
};

struct SubscriptionEvent {
  std::uint64_t subscription = 0;
  // An encoded scheduler event or, if `ends` is true, the reason why the subscription has ended.
  std::string text;
  bool ends = false;
};

// An encoded services::DataOrder or DataAnswer, or a PathQuestion or PathAnswer.
struct DataMessage {
  std::string agent;  // The id of the agent that receives or has sent the message.
  std::string bytes;
  bool is_about_paths = false;
};

// The output of the namespaces for the master. The master first stores `entries`, and acts on the
// other fields only after the entries are durable.
struct NamespaceBatch {
  std::vector<EntryChange> entries;
  std::vector<SubscriptionCall> calls;
  // The views that have changed. A null view means that the namespace was removed.
  NamespaceViews views;
  // The outcomes of changes, each with the ticket of its NamespaceOrder.
  std::vector<std::pair<std::uint64_t, ChangeOutcome>> answers;
  std::vector<std::string> teardowns;  // The ids of the frameworks to tear down.
  std::vector<DataMessage> orders;

  [[nodiscard]] bool empty() const {
    return entries.empty() && calls.empty() && views.empty() && answers.empty() &&
           teardowns.empty() && orders.empty();
  }
};

}  // namespace meseta
