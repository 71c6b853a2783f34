// This file has the part of DataPlanner that detects renamed services.
#include <algorithm>
#include <tuple>

#include "services/data/data_copies.hpp"
#include "services/data/data_planner.hpp"
#include "services/data/path_kinds.hpp"
#include "services/data/path_memory.hpp"
#include "services/data/shared_data.hpp"

namespace meseta::services {

bool DataPlanner::may_be_rename_of(std::size_t index, const Service& earlier) const {
  const TaskSpec& task = specs_[index].task;
  const bool is_alike = have_same_program(earlier.target.task, task);
  const std::vector<DataMount> mounts = mounts_of(earlier.name, earlier.target.task);
  for (const DataUse& use : uses_) {
    if (use.service != index || !use.found) continue;
    if (earlier.removed && use.found->owner == earlier.name && !use.volume.read_only) return true;
    for (const DataMount& mount : mounts) {
      const bool is_there = mount.target == use.volume.target;
      // A volume without folders is always writable, so `read_only` is not compared for it.
      if (mount.place == *use.found &&
          (mount.read_only == use.volume.read_only || mount.place.folder.empty()) &&
          (mount.read_only ? is_there && is_alike
                           : is_there || (is_alike && mount.place.owner == earlier.name)))
        return true;
    }
  }
  return std::ranges::any_of(task.volumes, [&](const Volume& one) {
    const auto is_same = [&](const Volume& other) {
      return !other.read_only && contains_path(other.host, one.host) &&
             contains_path(one.host, other.host);
    };
    return !one.read_only && std::ranges::any_of(earlier.target.task.volumes, is_same) &&
           (is_alike || may_hold_data(one.host));
  });
}

// After a rename, each instance of the service has its own volume. So a service with several
// instances counts as a rename only if these instances cannot have shared one volume so far.
bool DataPlanner::would_split(std::size_t index, const Service& earlier) const {
  const ServiceSpec& spec = specs_[index];
  if (!holds_data(earlier) || spec.terms.instances <= 1) return false;
  const bool is_other_program = !have_same_program(earlier.target.task, spec.task);
  if (earlier.volumes.size() > 1) return is_other_program;
  const auto shares_it = [&](const Service& one) { return shares_with(one, earlier.name); };
  // Once a service that only shared a volume is taken down, the state has no record of it. So a
  // removed owner may have had such services.
  const bool may_have_sharers = earlier.removed || std::ranges::any_of(state_.services, shares_it);
  const bool can_be_shared = !earlier.target.task.container.data_folders.empty();
  return shares_among_replicas(index) || (can_be_shared && (may_have_sharers || is_other_program));
}

std::optional<std::size_t> DataPlanner::successor_of(const Service& earlier) const {
  // Rank the candidates by more than their image, because the services of one application often
  // have the same image.
  const auto likeness = [&](const ServiceSpec& spec) {
    const TaskSpec& task = earlier.target.task;
    return std::tuple(have_same_program(task, spec.task),
                      (earlier.volumes.size() > 1) == (spec.terms.instances > 1),
                      task.command == spec.task.command && task.arguments == spec.task.arguments);
  };
  const auto has_own_folders = [&](const std::string& name) {
    return state_.find(name) != nullptr && remembers_folders(*state_.find(name));
  };
  std::optional<std::size_t> best;
  for (std::size_t i = 0; i < specs_.size(); ++i) {
    const ServiceSpec& spec = specs_[i];
    const auto is_taken = [&](const auto& one) { return one.second == spec.name; };
    if (!is_new(spec.name) || spec.terms.job != earlier.terms.job ||
        holder_for(spec.name) != nullptr || has_own_folders(spec.name) ||
        std::ranges::any_of(plan_.successors, is_taken) || !may_be_rename_of(i, earlier) ||
        would_split(i, earlier))
      continue;
    if (!best || likeness(spec) > likeness(specs_[*best])) best = i;
  }
  return best;
}

Result<void> DataPlanner::find_successors() {
  const Stack& stack = plan_.stack;
  for (const bool removed : {false, true}) {
    for (const Service& earlier : state_.services) {
      const bool is_ours = earlier.project.empty() ? plan_.match.may_rename_older
                                                   : plan_.match.members.contains(earlier.name);
      const auto has_folder = [](const Volume& one) {
        return !one.read_only && may_hold_data(one.host);
      };
      const bool may_be_ours = earlier.project.empty() && !removed &&
                               std::ranges::any_of(earlier.target.task.volumes, has_folder);
      if (earlier.removed != removed || index_.contains(earlier.name) ||
          !(is_ours || may_be_ours) ||
          (removed && !holds_data(earlier) && !remembers_folders(earlier)))
        continue;
      const auto later = successor_of(earlier);
      if (!later) continue;
      const std::string& name = specs_[*later].name;
      const bool has_left = is_ours && std::ranges::count(stack.left_out, earlier.name) == 0 &&
                            (earlier.project.empty() || earlier.project.file == stack.project.file);
      if (!has_left && !removed && have_same_program(earlier.target.task, specs_[*later].task)) {
        return refuse(
            "'" + name + "' would run on the data of '" + earlier.name +
            (is_ours
                 ? "', which is from another file or profile; if it replaces that service, first "
                   "run `meseta down " +
                       earlier.name + "`"
                 : "', which has no project yet; if it replaces that service, add --take-over"));
      }
      if (!has_left && !removed) continue;
      if (has_transfers(earlier))
        return refuse(
            "the data of '" + earlier.name +
            "' is being copied; wait for the copy to finish, and then rename the service");
      plan_.successors[earlier.name] = name;
    }
  }
  return {};
}

}  // namespace meseta::services
