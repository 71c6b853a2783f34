// This file has the part of DataPlanner that warns when a service gets an empty folder while
// existing data stay unused.
#include <algorithm>

#include "services/data/data_planner.hpp"
#include "services/data/path_kinds.hpp"

namespace meseta::services {

bool DataPlanner::may_have_meant(const DataUse& use, const Service& owner) const {
  const ServiceSpec& spec = specs_[use.service];
  const TaskSpec& earlier = owner.target.task;
  if (index_.contains(new_name_of(owner.name))) return true;
  if (has_project_ && !owner.project.empty())
    return plan_.match.members.contains(owner.name) &&
           (owner.removed || owner.project.file == plan_.stack.project.file);
  const auto is_there = [&](const DataMount& one) { return one.target == use.volume.target; };
  return owner.removed || have_same_program(earlier, spec.task) ||
         (!earlier.command.empty() && earlier.command == spec.task.command) ||
         std::ranges::any_of(mounts_of(owner.name, earlier), is_there);
}

// Warns if an existing volume is mounted above or below its previous path in the container. The
// program may then find an empty folder at the old path, and start without its data and without an
// error.
void DataPlanner::report_shifted(const DataUse& use) {
  const std::string& name = specs_[use.service].name;
  if (!use.found || is_new(name)) return;
  const std::string& target = use.volume.target;
  for (const DataMount& old : mounts_of(name, state_.find(name)->target.task)) {
    const auto is_still_there = [&](const DataUse& one) {
      return one.service == use.service && one.volume.target == old.target;
    };
    if (old.place == *use.found &&
        contains_path(target, old.target) != contains_path(old.target, target) &&
        std::ranges::none_of(uses_, is_still_there)) {
      plan_.unused_data_warnings.push_back("'" + name + "' no longer has its files at " +
                                           old.target +
                                           ", because their volume is now mounted at " + target);
    }
  }
}

void DataPlanner::report_unused_data() {
  std::set<DataPlace> used;
  for (const DataUse& use : uses_) {
    if (use.found) used.insert(*use.found);
    report_shifted(use);
  }
  for (const DataUse* const use : fresh_) {
    const std::string& name = specs_[use->service].name;
    if (is_new(name)) continue;
    for (const Volume& path : state_.find(name)->target.task.volumes) {
      if (path.inner == use->volume.target && !path.read_only) {
        plan_.unused_data_warnings.push_back("'" + name + "' gets an empty volume at " +
                                             path.inner + ", while its files stay in " + path.host +
                                             " on its agent");
      }
    }
    for (const DataMount& mount : mounts_of(name, state_.find(name)->target.task)) {
      if (mount.target != use->volume.target && contains_path(mount.target, use->volume.target) &&
          used.contains(mount.place))
        plan_.unused_data_warnings.push_back(
            "'" + name + "' gets an empty volume at " + use->volume.target +
            ", which hides the files at that path in its volume at " + mount.target);
    }
  }
  for (const auto& [place, source] : catalog_) {
    const Service& owner = *state_.find(place.owner);
    if (owner.volumes.empty() || used.contains({new_name_of(place.owner), place.folder}) ||
        std::ranges::count(plan_.stack.left_out, owner.name) > 0)
      continue;
    const auto may_be_meant = [&](const DataUse* one) { return may_have_meant(*one, owner); };
    const auto takes_its_path = [&, &unused = place](const DataUse* one) {
      const auto is_there = [&](const DataMount& mount) {
        return mount.place == unused && mount.target == one->volume.target;
      };
      return may_be_meant(one) &&
             std::ranges::any_of(mounts_of(owner.name, owner.target.task), is_there);
    };
    auto empty = std::ranges::find_if(fresh_, takes_its_path);
    if (empty == fresh_.end()) empty = std::ranges::find_if(fresh_, may_be_meant);
    if (empty == fresh_.end()) continue;
    const std::string& name = source.empty() ? place.folder : source;
    plan_.unused_data_warnings.push_back(
        "'" + specs_[(*empty)->service].name + "' gets an empty volume at " +
        (*empty)->volume.target + ", and the file does not mention the data " +
        (name.empty() ? "" : "'" + name + "' ") + "of '" + owner.name + "', which stays on " +
        owner.volumes.front().hostname +
        (source.empty() ? "" : "; to use that data, mount '" + source + "' there"));
  }
}

}  // namespace meseta::services
