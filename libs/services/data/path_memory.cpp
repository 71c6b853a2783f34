#include "services/data/path_memory.hpp"

#include <algorithm>
#include <set>

#include "services/data/path_kinds.hpp"

namespace meseta::services {

namespace {

bool mounts_any(const TaskSpec& task, const std::vector<std::string>& paths) {
  return std::ranges::find_first_of(task.volumes, paths, {}, &Volume::host) != task.volumes.end();
}

}  // namespace

std::string host_of_folders(const Service& service) {
  std::set<std::string> all;
  for (const Binding& one : service.bindings) {
    if (one.used) all.insert(one.hostname);
  }
  for (const DataVolume& one : service.volumes) all.insert(one.hostname);
  return all.size() == 1 ? *all.begin() : "";
}

// The result is false for a service that still has volumes, because the volumes already keep that
// service in the state.
bool remembers_folders(const Service& service) {
  const PathHome& home = service.path_home;
  return service.removed && service.volumes.empty() && service.copies.empty() && home.used &&
         !home.hostname.empty();
}

void remember_folders(Service& service) {
  PathHome& home = service.path_home;
  if (!mounts_any(service.target.task, home.paths)) home.hostname.clear();
  const std::string hostname = host_of_folders(service);
  if (service.project.empty() || hostname.empty() || !home.hostname.empty()) return;
  home.paths.clear();
  for (const Volume& one : service.target.task.volumes) {
    if (!one.read_only && may_hold_data(one.host) && std::ranges::count(home.files, one.host) == 0)
      home.paths.push_back(one.host);
  }
  if (home.paths.empty()) return;
  home.hostname = hostname;
  home.used = true;
}

void return_to_folders(Service& service, const ServiceSpec& spec) {
  if (!remembers_folders(service)) return;
  if (!mounts_any(spec.task, service.path_home.paths)) service.path_home = {};
  if (!service.instances.empty()) return;
  service = {.name = service.name,
             .terms = spec.terms,
             .revision = service.revision,
             .bindings = service.bindings,
             .address = service.address,
             .volume_name = service.volume_name,
             .path_home = service.path_home};
}

}  // namespace meseta::services
