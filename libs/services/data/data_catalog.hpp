// A DataCatalog lists the places in which the services of a namespace keep data. A place is one
// folder in the volumes of a service, or those whole volumes if they have no folders.
#pragma once

#include <compare>
#include <map>
#include <string>
#include <vector>

#include "services/state.hpp"

namespace meseta::services {

struct DataPlace {
  std::string owner;   // The service that has the volumes.
  std::string folder;  // Empty if the volumes have no folders.

  friend auto operator<=>(const DataPlace&, const DataPlace&) = default;
};

struct DataMount {
  DataPlace place;
  std::string target;
  bool read_only = false;
};

// The places that a task of this service mounts.
[[nodiscard]] std::vector<DataMount> mounts_of(const std::string& service, const TaskSpec& task);
// Returns true if the service has volumes, or will create them.
[[nodiscard]] bool holds_data(const Service& service);

// For each place, the source that its project has for it. Empty: no project has named it yet.
using DataCatalog = std::map<DataPlace, std::string>;

// Volumes of earlier releases have no names, so their folders are found in the stored versions.
[[nodiscard]] DataCatalog catalog_of(const State& state);

// Calls `visit` with the task of each version that the service has stored.
template <class AnyService, class Visit>
void for_each_task(AnyService& service, Visit visit) {
  visit(service.target.task);
  if (service.stable) visit(service.stable->task);
  if (service.previous) visit(service.previous->task);
  for (auto& past : service.history) visit(past.version.task);
}

}  // namespace meseta::services
