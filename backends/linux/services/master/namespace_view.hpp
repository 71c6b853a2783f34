// A NamespaceView is a namespace as readers see it. It has only what is stored already, and no
// secrets. It never changes, so any thread may read it.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "services/report/placement_terms.hpp"
#include "services/status.hpp"

namespace meseta {

namespace services {
struct NetworkEntry;
}

// Where a volume or a writable host folder of a service is.
struct DataPlace {
  std::uint32_t index = 0;
  std::string volume;  // The id of the volume. Empty for a host folder.
  std::string hostname;
  AgentId agent;  // As the scheduler knows it, which is a hash of the master's id.

  friend bool operator==(const DataPlace&, const DataPlace&) = default;
};

// Later views share it for as long as it is right.
struct ServiceView {
  services::ServiceStatus status;
  std::vector<services::Address> addresses;  // See listed_addresses().
  std::string image;                         // Of its present version.
  services::ImageChoice image_choice;
  std::shared_ptr<const services::NetworkEntry> network;  // Null: it is not in the private network.
  std::vector<DataPlace> places;
  bool needs_key = false;  // True if its present version or its logins are stored encrypted.
  std::optional<services::PlacementTerms> placement = {};  // Absent if its version is unknown.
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
  std::string principal;     // Its owner, or empty.
  std::string user;          // Of tasks that name none.
  std::string framework_id;  // Empty until it has subscribed.
  // Neither revision is ever used again, also by another leader.
  std::string revision;
  std::string addresses_revision;  // Changes only with the names or addresses of `services`.
  bool listed = true;              // No client of listings lags behind.
  // False: its state is lost or cannot be read, as `problems` says. So `services` is not all.
  bool whole = true;
  std::vector<std::string> problems;
  std::vector<UnknownInstance> unknown_instances;
  std::vector<UnknownVolume> unknown_volumes;
  std::vector<std::shared_ptr<const ServiceView>> services;  // Ordered by name.
};

using NamespaceViews = std::map<std::string, std::shared_ptr<const NamespaceView>, std::less<>>;

}  // namespace meseta
