// This file has the part of DataPlanner that keeps mounting a whole volume although the file names
// a subpath, because the subpath would hide existing data.
#include <algorithm>

#include "services/data/data_planner.hpp"

namespace meseta::services {

// A service that an earlier release deployed is recognized by its empty `project`.
bool DataPlanner::was_mounted_without_subpath(const DataUse& use) const {
  const Service* const holder = holder_for(use.found->owner);
  if (holder == nullptr) return false;
  const std::string& name = specs_[use.service].name;
  const auto mounts_whole = [&](const Service& service) {
    const auto is_it = [&](const DataMount& one) {
      return new_name_of(one.place.owner) == use.found->owner &&
             one.place.folder == use.found->folder;
    };
    const TaskSpec& task = service.target.task;
    return new_name_of(service.name) == name && service.project.empty() &&
           task.container.subpaths.empty() &&
           std::ranges::any_of(mounts_of(service.name, task), is_it);
  };
  // After `meseta down`, the state keeps only the services that own volumes. So the service that
  // mounted this folder may have been forgotten.
  const bool is_forgotten = holder->removed && holder->project.empty() && is_new(name) &&
                            catalog_.contains({holder->name, use.found->folder}) &&
                            holder->target.task.container.subpaths.empty();
  return is_forgotten || std::ranges::any_of(state_.services, mounts_whole);
}

// Returns true if the mount keeps showing the whole volume instead of `subpath`. The decision is
// recorded in the volume's owner, as a DataName with `stored` set to false. So the decision lasts
// as long as the data, and a different subpath in the file still takes effect.
bool DataPlanner::keeps_whole_volume(const DataUse& use, const std::string& subpath) {
  const std::string& name = specs_[use.service].name;
  const std::string& target = use.volume.target;
  if (use.found->folder.empty()) {
    note(name, "warning: " + target + " shows the whole volume and not its subpath " + subpath +
                   ", as the volume was created without folders");
    return true;
  }
  if (!has_project_) return false;
  // This name cannot collide with a real source, because the source of a volume never contains a
  // colon.
  const std::string mark = "whole:" + use.found->folder + ":" + subpath;
  const Service* const holder = holder_for(use.found->owner);
  const bool is_marked =
      holder != nullptr && std::ranges::count(holder->data_names, mark, &DataName::source) > 0;
  if (!is_marked && !was_mounted_without_subpath(use)) return false;
  if (!is_marked) plan_.names[use.found->owner].push_back({.source = mark, .stored = false});
  note(name, target + " still shows the whole volume and not its subpath " + subpath +
                 ", as it was deployed that way; to change that, move the files into a folder with "
                 "another name, and use that folder as the subpath");
  return true;
}

void DataPlanner::resolve_subpaths(std::size_t index) {
  std::erase_if(specs_[index].task.container.subpaths, [&](const ContainerSettings::Pair& one) {
    const auto use = std::ranges::find_if(uses_, [&](const DataUse& other) {
      return other.service == index && other.found && other.volume.target == one.name;
    });
    // If no use has this path, the plan has kept another kind of mount there, and has already told
    // the user.
    return use == uses_.end() || keeps_whole_volume(*use, one.value);
  });
}

}  // namespace meseta::services
