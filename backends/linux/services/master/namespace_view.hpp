// A NamespaceView is a snapshot of a namespace for readers. It contains only state that has already
// been stored, and no secrets. It is immutable, so any thread may read it.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "services/report/placement_settings.hpp"
#include "services/status.hpp"

namespace meseta {

namespace services {
struct NetworkEntry;
}

// The location of a service's volume or writable host folder.
struct DataPlace {
  std::uint32_t index = 0;
  std::string volume;  // The id of the volume. Empty for a host folder.
  std::string hostname;
  // The agent's id as the scheduler knows it, which is a hash of the id that the master uses.
  AgentId agent;

  friend bool operator==(const DataPlace&, const DataPlace&) = default;
};

// A snapshot of one service. Successive NamespaceViews share it until the service changes.
struct ServiceView {
  services::ServiceStatus status;
  // The addresses of the instances that listings show. See listed_addresses().
  std::vector<services::Address> addresses;
  std::string image;  // The image of the service's current version.
  services::ImageChoice image_choice;
  // The service's entry in the private network. Null if the service is not in that network.
  std::shared_ptr<const services::NetworkEntry> network;
  std::vector<DataPlace> places;
  // True if the service's current version or its registry logins are stored encrypted.
  bool needs_key = false;
  // The placement requirements of the service. Nullopt if its version is unknown.
  std::optional<services::PlacementSettings> placement = {};
};

struct UnknownInstance {
  std::string task;
  std::string agent_id;

  friend bool operator==(const UnknownInstance&, const UnknownInstance&) = default;
};

struct UnknownVolume {
  std::string id;
  std::string hostname;

  friend bool operator==(const UnknownVolume&, const UnknownVolume&) = default;
};

struct NamespaceView {
  std::string name;
  std::string principal;     // The principal that owns the namespace, or empty if it has no owner.
  std::string user;          // The user that a task runs as if it names no user.
  std::string framework_id;  // Empty until the namespace's framework has subscribed.
  // Identifies this version of the view. Values of `revision` and `addresses_revision` are never
  // reused, not even by another leader.
  std::string revision;
  // Changes only when the names or the addresses of `services` change.
  std::string addresses_revision;
  // True if all clients of listings have applied the current addresses, and all agents have the
  // current routes.
  bool listed = true;
  // False if the namespace's state is lost, unreadable or on hold after a restore, as `problems`
  // explains. `services` may then be incomplete.
  bool intact = true;
  std::vector<std::string> problems;
  std::vector<UnknownInstance> unknown_instances;
  std::vector<UnknownVolume> unknown_volumes;
  std::vector<std::shared_ptr<const ServiceView>> services;  // Ordered by name.
};

using NamespaceViews = std::map<std::string, std::shared_ptr<const NamespaceView>, std::less<>>;

}  // namespace meseta
