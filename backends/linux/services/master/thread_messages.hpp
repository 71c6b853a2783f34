// Thread messages are what passes between the master's thread and that of the namespaces.
//
//     master   --ClusterNews, NamespaceOrder, SubscriptionEvent-->   namespaces
//              <--------------NamespaceBatch----------------------
//
// None of them shares a Ref or a Text with its sender.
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
#include "backends/linux/services/master/network_news.hpp"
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
  std::string name;  // Of the framework that has made it.
  std::string principal;
  UnknownVolume shown;
  std::string role;
  bool offered = false;  // Its agent is connected, and not deactivated.

  friend bool operator==(const SeenVolume&, const SeenVolume&) = default;
};

// What has changed in the master's tables.
struct ClusterNews {
  struct Agent {
    std::string id;
    std::string info;  // An encoded AgentInfo. Empty: it is not connected any more.
    bool offered = false;
  };

  std::vector<Agent> agents;
  std::map<std::string, std::vector<std::string>>
      tasks;  // On agents that have joined, by framework.
  std::optional<std::vector<SeenFramework>> frameworks;  // All that have the mark of a namespace.
  std::optional<std::vector<SeenVolume>> volumes;        // All of services, except of folders.
  NetworkNews network;
  // An encoded AgentInfo for each agent of the registry that is not connected.
  std::optional<std::vector<std::string>> absent_agents;
  std::shared_ptr<const services::ClusterAbilities> abilities = {};  // Null: they have not changed.
  std::optional<std::vector<services::QuotaLimit>> quota_limits = {};
  std::optional<NamespaceOwners> owners = {};

  [[nodiscard]] bool empty() const {
    return agents.empty() && !frameworks && !volumes && network.empty() && !absent_agents &&
           !abilities && !quota_limits && !owners;
  }
};

// A change, and what the master knows about it.
struct NamespaceOrder {
  std::uint64_t ticket = 0;
  NamespaceChange change;
  std::string rival;                     // The id of another framework of this name.
  std::string removed;                   // The id of its framework, if that was torn down.
  std::optional<SeenFramework> adoptee;  // The framework of the adoption, if it is no namespace.
};

struct SubscriptionCall {
  enum class Kind : std::uint8_t { Subscribe, Other, Close };

  std::uint64_t subscription = 0;
  Kind kind = Kind::Other;
  std::string body;
  Duration pause;  // After it.
};

struct SubscriptionEvent {
  std::uint64_t subscription = 0;
  std::string text;  // A record, or why it has ended.
  bool ends = false;
};

// An encoded services::DataOrder or DataAnswer, or a PathQuestion or PathAnswer.
struct DataMessage {
  std::string agent;  // Its id.
  std::string bytes;
  bool is_about_paths = false;
};

// All the rest has its effect only after the entries are durable.
struct NamespaceBatch {
  std::vector<EntryChange> entries;
  std::vector<SubscriptionCall> calls;
  NamespaceViews views;  // Those that have changed. Null: it has ended.
  std::vector<std::pair<std::uint64_t, ChangeOutcome>> answers;  // By ticket.
  std::vector<std::string> teardowns;                            // Ids of frameworks.
  std::vector<DataMessage> orders;

  [[nodiscard]] bool empty() const {
    return entries.empty() && calls.empty() && views.empty() && answers.empty() &&
           teardowns.empty() && orders.empty();
  }
};

}  // namespace meseta
