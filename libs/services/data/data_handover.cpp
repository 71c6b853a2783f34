// This file has the functions that apply a DataPlan to the state.
#include <algorithm>
#include <set>
#include <utility>

#include "services/data/data_catalog.hpp"
#include "services/data/data_plan.hpp"

namespace meseta::services {

namespace {

// Makes sure that no two services use the same name in the ids of their volumes, because a service
// claims every volume whose id has its name.
void make_volume_names_unique(State& state) {
  std::set<std::string> taken;
  for (const Service& service : state.services) {
    if (!service.volume_name.empty()) taken.insert(service.volume_name);
  }
  for (Service& service : state.services) {
    if (!service.volume_name.empty() || !taken.contains(service.name)) continue;
    for (int number = 2; service.volume_name.empty(); ++number) {
      // The new name cannot collide with a service's name, because service names never contain `_`.
      std::string name = service.name + "_" + std::to_string(number);
      if (taken.insert(name).second) service.volume_name = std::move(name);
    }
  }
}

void move_volumes(Service& from, Service& to) {
  std::string name = from.name_in_volumes();
  from.volume_name = to.name_in_volumes();
  to.volume_name = name == to.name ? "" : std::move(name);
  to.volumes = std::exchange(from.volumes, {});
  to.copies = std::exchange(from.copies, {});
  to.data_names = std::exchange(from.data_names, {});
  for (DataVolume& volume : to.volumes) volume.unused = false;
  for (Instance& instance : from.instances) instance.first_on_volume = false;
}

void rename_owner(TaskSpec& task, const std::string& from, const std::string& to) {
  if (task.container.data_owner == from) task.container.data_owner = to;
  for (ContainerSettings::SharedFolder& one : task.container.other_data) {
    if (one.owner == from) one.owner = to;
  }
}

}  // namespace

void hand_over_data(const DataPlan& plan, State& state) {
  for (const auto& [earlier, later] : plan.successors) {
    if (state.find(later) == nullptr) {
      const auto position = std::ranges::lower_bound(state.services, later, {}, &Service::name);
      state.services.insert(position,
                            {.name = later, .terms = state.find(earlier)->terms, .removed = true});
      make_volume_names_unique(state);
    }
    Service& from = *state.find(earlier);
    Service& to = *state.find(later);
    to.path_home = std::exchange(from.path_home, {});
    to.bindings = from.bindings;
    if (!holds_data(from)) continue;
    move_volumes(from, to);
    // The update's checks must compare the file with the task that created the volumes, so the
    // successor takes over that task.
    to.target.task = from.target.task;
    to.stable.reset();
    to.previous.reset();
    to.history.clear();
    // Rename the owner in all stored tasks, so that a service that shares the data is not restarted
    // just because the owner has a new name.
    for (Service& service : state.services) {
      for_each_task(service,
                    [&from, &to](TaskSpec& task) { rename_owner(task, from.name, to.name); });
    }
  }
}

void remember_project(const DataPlan& plan, State& state) {
  make_volume_names_unique(state);
  if (plan.stack.project.empty()) return;
  const Project& project = plan.match.project;
  for (const std::string& member : plan.match.members) {
    Project& stored = state.find(member)->project;
    // A service keeps its own `outline` and `file`, because it may come from another file of the
    // project.
    stored = {project.name, project.from_folder, project.names_namespace, stored.outline_hash,
              stored.file};
  }
  for (const ServiceSpec& spec : plan.stack.services) {
    Service& service = *state.find(spec.name);
    service.project = project;
    service.path_home.files.clear();
    for (const ComposeVolume& volume : spec.compose_volumes) {
      if (volume.is_file) service.path_home.files.push_back(volume.source);
    }
  }
  for (const auto& [owner, names] : plan.names) {
    Service* const service = state.find(owner);
    if (service == nullptr) continue;
    if (service->project.empty()) service->project = project;
    for (const DataName& name : names) {
      std::erase_if(service->data_names, [&](const DataName& one) {
        return (!name.source.empty() && one.source == name.source) ||
               (name.stored && one.stored && one.folder == name.folder);
      });
      service->data_names.push_back(name);
    }
  }
}

}  // namespace meseta::services
