#include "services/data/data_catalog.hpp"

namespace meseta::services {

std::vector<DataMount> mounts_of(const std::string& service, const TaskSpec& task) {
  const ContainerSettings& container = task.container;
  std::vector<DataMount> all;
  if (!task.data.empty() && container.data_folders.empty())
    all.push_back({{service, ""}, task.data.path});
  const std::string& owner = container.data_owner.empty() ? service : container.data_owner;
  for (const Volume& one : container.data_folders)
    all.push_back({{owner, one.host}, one.inner, one.read_only});
  for (const auto& [other, one] : container.other_data)
    all.push_back({{other, one.host}, one.inner, one.read_only});
  return all;
}

bool holds_data(const Service& service) {
  return service.has_data() &&
         (!service.removed || !service.volumes.empty() || !service.copies.empty());
}

DataCatalog catalog_of(const State& state) {
  DataCatalog catalog;
  for (const Service& service : state.services) {
    for_each_task(service, [&](const TaskSpec& task) {
      for (const DataMount& mount : mounts_of(service.name, task)) {
        const Service* const owner = state.find(mount.place.owner);
        if (owner != nullptr && holds_data(*owner) &&
            mount.place.folder.empty() == owner->target.task.container.data_folders.empty())
          catalog.try_emplace(mount.place);
      }
    });
    for (const DataName& name : service.data_names) {
      if (name.stored && holds_data(service)) catalog[{service.name, name.folder}] = name.source;
    }
  }
  return catalog;
}

}  // namespace meseta::services
