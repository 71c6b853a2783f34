// A DataCatalog lists the places in which the services of a namespace keep data. A place is one
// folder in the volumes of a service. If the volumes are not divided into folders, the whole
// volumes count as one place.
#pragma once

#include <compare>
#include <map>
#include <string>
#include <vector>

#include "services/state.hpp"

namespace meseta::services {

struct DataPlace {
  std::string owner;  // The service that owns the volumes.
  // The folder within the volumes. Empty if the volumes are not divided into folders.
  std::string folder;

  friend auto operator<=>(const DataPlace&, const DataPlace&) = default;
};

struct DataMount {
  DataPlace place;
  std::string target;
  bool read_only = false;
};

// Returns the volumes and the folders of volumes that `task` mounts, where `task` belongs to the
// service named `service`.
[[nodiscard]] std::vector<DataMount> mounts_of(const std::string& service, const TaskSpec& task);
// Returns true if the service has volumes, or will create them.
[[nodiscard]] bool holds_data(const Service& service);

// Maps each place that holds data to its source, which is the volume name or the path that the
// Compose project uses for it. The source is empty if no project has named the place yet.
using DataCatalog = std::map<DataPlace, std::string>;

// Returns all places in which the services of the state keep data. Earlier releases stored no names
// for these places, so the function also searches the mounts of all stored versions.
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
