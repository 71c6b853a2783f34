#include "services/data/data_plan.hpp"

#include <algorithm>
#include <set>

#include "engine/base/try.hpp"
#include "services/data/data_planner.hpp"
#include "services/data/path_kinds.hpp"
#include "services/data/path_memory.hpp"
#include "services/data/shared_data.hpp"

namespace meseta::services {

namespace {

bool has_folders(const Service& service) {
  return !service.target.task.container.data_folders.empty();
}

// Returns true if the host path `path` could be the result of converting the relative Compose
// source `source`.
bool ends_with_source(const std::string& path, std::string_view source) {
  while (source.starts_with("./") || source.starts_with("../"))
    source.remove_prefix(source.find('/') + 1);
  return source.empty() || source == "." || source == ".." ||
         path.ends_with("/" + std::string(source));
}

void clear_target(TaskSpec& task, const std::string& target) {
  std::erase_if(task.container.mounts, [&](const auto& one) { return one.target == target; });
  std::erase_if(task.volumes, [&](const Volume& one) { return one.inner == target; });
}

}  // namespace

Result<void> DataPlanner::run() {
  if (has_project_) {
    std::erase_if(uses_, [&](const DataUse& use) { return keeps_present_mount(use); });
    TRY(find_successors());
  }
  const bool is_literal = !has_project_ && std::ranges::all_of(uses_, [](const DataUse& use) {
    return !use.found || use.found == use.declared;
  });
  std::erase_if(uses_, [](const DataUse& use) { return !use.found && !use.declared; });
  for (DataUse& use : uses_) {
    if (use.found) use.found->owner = new_name_of(use.found->owner);
    if (!use.found) fresh_.push_back(&use);
  }
  for (DataUse* const use : fresh_) {
    if (is_literal) use->found = use->declared;
    if (!use->found && has_project_) TRY(check_not_nested(*use));
    if (!use->found) TRY(place_new_folder(*use));
  }
  const std::vector<std::uint32_t> sizes = named_sizes();
  for (std::size_t i = 0; i < specs_.size() && !is_literal; ++i) {
    TRY(check_replicas(i));
    TRY(write_mounts(i));
    resolve_subpaths(i);
  }
  for (std::size_t i = 0; i < specs_.size(); ++i) write_size(specs_[i], sizes[i]);
  if (has_project_) record_data_names();
  report_unused_data();
  return {};
}

void DataPlanner::note(const std::string& service, const std::string& text) {
  plan_.notes[service] += "; " + text;
}

const std::string& DataPlanner::new_name_of(const std::string& service) const {
  const auto found = plan_.successors.find(service);
  return found == plan_.successors.end() ? service : found->second;
}

const Service* DataPlanner::holder_for(const std::string& name) const {
  for (const auto& [earlier, later] : plan_.successors) {
    if (later == name && holds_data(*state_.find(earlier))) return state_.find(earlier);
  }
  const Service* const service = state_.find(name);
  return service != nullptr && holds_data(*service) ? service : nullptr;
}

bool DataPlanner::is_new(const std::string& name) const {
  const Service* const service = state_.find(name);
  return service == nullptr || service->removed;
}

// Earlier releases deployed some relative sources as a host path, or as a read-only copy of a
// folder that had only files such as .gitkeep. This function keeps such a mount as it was deployed,
// and returns true if it does so.
bool DataPlanner::keeps_present_mount(const DataUse& use) {
  ServiceSpec& spec = specs_[use.service];
  const std::string& source = use.volume.source;
  const std::string& target = use.volume.target;
  if (use.found || is_new(spec.name) || !source.starts_with('.')) return false;
  const TaskSpec& present = state_.find(spec.name)->target.task;
  const auto path = std::ranges::find(present.volumes, target, &Volume::inner);
  const auto copy =
      std::ranges::find(present.container.mounts, target, &ContainerSettings::Mount::target);
  if (path != present.volumes.end() && std::ranges::count(spec.task.volumes, *path) > 0)
    return true;
  if (path != present.volumes.end() && ends_with_source(path->host, source)) {
    clear_target(spec.task, target);
    const auto position = std::min(path - present.volumes.begin(), std::ssize(spec.task.volumes));
    spec.task.volumes.insert(spec.task.volumes.begin() + position,
                             {path->host, target, use.volume.read_only});
    note(spec.name, source + " still refers to the path " + path->host + " on its agent");
    return true;
  }
  if (!use.declared || copy == present.container.mounts.end()) return false;
  auto& mounts = spec.task.container.mounts;
  const auto position = std::min(copy - present.container.mounts.begin(), std::ssize(mounts));
  mounts.insert(mounts.begin() + position, *copy);
  note(spec.name, source +
                      " has no files here, so the read-only copy that was deployed stays in use "
                      "until `meseta down " +
                      spec.name + "`");
  return true;
}

bool DataPlanner::shares_among_replicas(std::size_t index) const {
  const ServiceSpec& spec = specs_[index];
  return spec.terms.instances > 1 && std::ranges::any_of(uses_, [&](const DataUse& use) {
           return use.service == index && use.declared && use.declared->owner != spec.name;
         });
}

// Refuses to add instances to a service whose instances are meant to share a volume that it owns.
// Each instance of an owner has its own volume, so an added instance would start without data.
Result<void> DataPlanner::check_replicas(std::size_t index) const {
  const ServiceSpec& spec = specs_[index];
  const Service* const holder = holder_for(spec.name);
  // The file may have given the owner's name to another service, whose instances have shared the
  // volume so far.
  const auto is_replaced = [&](const Service& one) {
    return has_project_ && one.terms.instances > 1 && !index_.contains(one.name) &&
           shares_with(one, spec.name) && have_same_program(one.target.task, spec.task);
  };
  if (holder == nullptr ||
      !(shares_among_replicas(index) || std::ranges::any_of(state_.services, is_replaced)) ||
      spec.terms.instances <=
          std::max<std::size_t>(holder->volumes.size(), holder->terms.instances))
    return {};
  return refuse(
      "'" + spec.name +
      "' owns the volume that it shares, so its new instances would get empty volumes; give it a "
      "new name in the file, so that all its instances share the existing volume");
}

bool DataPlanner::is_same_folder(const DataUse& a, const DataUse& b) const {
  return has_project_ && !a.volume.source.empty() ? a.volume.source == b.volume.source
                                                  : a.declared == b.declared;
}

std::string DataPlanner::owner_for(const DataUse& use) const {
  std::set<std::size_t> users;
  for (const DataUse& other : uses_) {
    if (is_same_folder(use, other)) users.insert(other.service);
  }
  for (const std::size_t user : users) {
    const Service* const holder = holder_for(specs_[user].name);
    if (holder != nullptr && has_folders(*holder) &&
        (users.size() == 1 || specs_[user].terms.instances == 1))
      return specs_[user].name;
  }
  if (users.size() == 1 && holder_for(specs_[use.service].name) != nullptr)
    return specs_[use.service].name;
  for (const bool of_users : {true, false}) {
    for (const DataUse& other : uses_) {
      const bool is_near = of_users
                               ? users.contains(other.service)
                               : other.declared && other.declared->owner == use.declared->owner;
      if (is_near && other.found && !other.found->folder.empty()) return other.found->owner;
    }
  }
  // The service that the file names as the owner may have kept a host path instead of a volume. The
  // service that uses the folder then owns the volume.
  const auto is_owner = [&](const DataUse& one) {
    return specs_[one.service].name == use.declared->owner;
  };
  return !index_.contains(use.declared->owner) || std::ranges::any_of(uses_, is_owner)
             ? use.declared->owner
             : specs_[use.service].name;
}

// Handles a new folder that cannot be stored because the service's volume is not divided into
// folders. The conversion of release 0.2.0 stored only the first volume of a service, in that form.
// The function warns about such a service, and returns an error for any other service.
Result<void> DataPlanner::leave_unstored(DataUse& use, const Service& holder) {
  const std::string& name = specs_[use.service].name;
  const std::string& source = use.volume.source;
  const bool is_known = std::ranges::count(holder.data_names, source, &DataName::source) > 0;
  if (!is_known && (!has_project_ || !holder.project.empty())) {
    return refuse(
        "'" + name + "' has a volume without folders, which cannot also hold '" + source +
        "'; either keep only its volume at " + holder.target.task.data.path +
        ", or export its data and import it under a new service name and a new volume name");
  }
  if (!is_known) plan_.names[name].push_back({.source = source, .stored = false});
  note(name, "warning: its volume has no folders, so the files in " + use.volume.target +
                 " are lost whenever an instance ends");
  return {};
}

// Returns an error for a new relative source that contains a deployed source or lies inside it,
// such as ./data/up when ./data is deployed. Each source gets a separate folder, so the new mount
// would be empty.
Result<void> DataPlanner::check_not_nested(const DataUse& use) const {
  const std::string& source = use.volume.source;
  for (const DataUse& other : uses_) {
    const std::string& known = other.volume.source;
    const Service* const holder = other.found ? holder_for(other.found->owner) : nullptr;
    if (holder == nullptr || !catalog_.contains({holder->name, other.found->folder}) ||
        !source.starts_with('.') || !known.starts_with('.') ||
        !(contains_path(known, source) || contains_path(source, known)))
      continue;
    return refuse("'" + specs_[use.service].name + "' mounts " + source +
                  ", which would be an empty folder without the files in " + known + "; mount " +
                  known + " itself");
  }
  return {};
}

Result<void> DataPlanner::place_new_folder(DataUse& use) {
  DataPlace place{owner_for(use), use.declared->folder};
  const Service* const holder = holder_for(place.owner);
  if (holder != nullptr && !has_folders(*holder)) return leave_unstored(use, *holder);
  if (place.folder.empty() && (holder != nullptr || place.owner != specs_[use.service].name))
    place.folder = "data";
  const auto is_taken = [&] {
    return (holder != nullptr && catalog_.contains({holder->name, place.folder})) ||
           std::ranges::any_of(uses_, [&](const DataUse& one) { return one.found == place; });
  };
  while (!place.folder.empty() && is_taken()) place.folder += "_";
  for (DataUse& other : uses_) {
    if (!other.found && is_same_folder(use, other)) other.found = place;
  }
  return {};
}

std::string DataPlanner::host_of_paths(const std::string& name) const {
  const Service* const present = state_.find(name);
  if (present == nullptr || !present->volumes.empty()) return "";
  const auto is_kept = [&](const Volume& one) {
    return !one.read_only && may_hold_data(one.host) &&
           std::ranges::count(specs_[index_.at(name)].task.volumes, one.host, &Volume::host) > 0;
  };
  if (std::ranges::none_of(present->target.task.volumes, is_kept)) return "";
  return present->path_home.used ? present->path_home.hostname : host_of_folders(*present);
}

Result<void> DataPlanner::check_same_machine(const std::string& name,
                                             const std::set<std::string>& owners) const {
  // Maps each hostname to one volume on that machine, given as its owner and its index.
  std::map<std::string, std::pair<const Service*, std::uint32_t>> machines;
  for (const std::string& owner : owners) {
    const Service* const holder = holder_for(owner);
    if (holder == nullptr) continue;
    for (const DataVolume& volume : holder->volumes) {
      const bool is_used = owner == name && volume.index < specs_[index_.at(name)].terms.instances;
      if (volume.index == 0 || is_used) machines.try_emplace(volume.hostname, holder, volume.index);
    }
  }
  const Service* const present = state_.find(name);
  std::set<std::string> before;
  if (present != nullptr && !present->removed) {
    for (const DataMount& mount : mounts_of(name, present->target.task))
      before.insert(new_name_of(mount.place.owner));
  }
  if (before == owners) return {};
  const auto advice = [](const auto& volume, const std::string& hostname) {
    const auto& [holder, index] = volume;
    return "; first put them on one machine with `meseta data move " + holder->name +
           (holder->volumes.size() > 1 ? " --index " + std::to_string(index) : "") + " --to " +
           hostname + "`";
  };
  const std::string home = has_project_ ? host_of_paths(name) : "";
  for (const auto& [hostname, volume] : machines) {
    if (home.empty() || hostname == home) continue;
    return refuse("'" + name + "' has a folder on " + home + ", but mounts the data of '" +
                  volume.first->name + "' on " + hostname + advice(volume, home));
  }
  if (owners.size() < 2 || machines.size() < 2) return {};
  const auto& [here, first] = *machines.begin();
  const auto& [there, second] = *machines.rbegin();
  return refuse("'" + name + "' mounts the data of '" + first.first->name + "' on " + here +
                " and of '" + second.first->name + "' on " + there + advice(second, here));
}

bool DataPlanner::is_used_by_owner(const DataPlace& place) const {
  return std::ranges::any_of(uses_, [&](const DataUse& one) {
    return one.found == place && specs_[one.service].name == place.owner;
  });
}

// Returns the service's mounts in the order in which they are currently deployed. A different order
// of the same folders would create a new version, and restart the service.
std::vector<const DataUse*> DataPlanner::uses_in_present_order(std::size_t index) const {
  std::vector<const DataUse*> uses;
  for (const DataUse& use : uses_) {
    if (use.service == index && use.found) uses.push_back(&use);
  }
  const Service* const service = state_.find(specs_[index].name);
  if (service == nullptr) return uses;
  const std::vector<DataMount> present = mounts_of(service->name, service->target.task);
  std::ranges::stable_sort(uses, {}, [&](const DataUse* use) {
    return std::ranges::find(present, use->volume.target, &DataMount::target) - present.begin();
  });
  return uses;
}

Result<void> DataPlanner::write_mounts(std::size_t index) {
  ServiceSpec& spec = specs_[index];
  TaskSpec& task = spec.task;
  const std::vector<const DataUse*> uses = uses_in_present_order(index);
  std::set<std::string> owners;
  for (const DataUse* const use : uses) owners.insert(use->found->owner);
  const std::uint32_t megabytes = task.data.megabytes;
  if (uses.empty() && !is_new(spec.name) && !mounts_of(spec.name, task).empty())
    task.role = state_.find(spec.name)->target.task.role;
  task.data = {};
  task.container.data_folders.clear();
  task.container.data_owner =
      uses.empty() || owners.contains(spec.name) ? "" : uses.front()->found->owner;
  for (const DataUse* const use : uses) {
    const auto& [owner, folder] = *use->found;
    const ComposeVolume& volume = use->volume;
    const Service* const holder = holder_for(owner);
    if (!use->declared && holder != nullptr) task.role = holder->target.task.role;
    if (!use->declared && !(volume.read_only && !volume.source.starts_with('.')))
      note(spec.name, volume.target + " stays a volume, and does not show the files of " +
                          (volume.source.empty() ? "the local folder" : volume.source));
    clear_target(task, volume.target);
    if (folder.empty() && (owner != spec.name || !task.data.empty())) {
      return refuse("'" + spec.name + "' cannot mount the volume of '" + owner + "' at " +
                    volume.target +
                    ", as the volume was created without folders; export its data and import it "
                    "under a new service name and a new volume name");
    }
    if (holder != nullptr && holder->volumes.size() > 1 && spec.terms.instances > 1 &&
        !is_used_by_owner(*use->found) && is_new(spec.name)) {
      return refuse("each instance of '" + spec.name + "' would see only the first volume of '" +
                    owner + "'; to rename that service, change nothing but its name");
    }
    if (folder.empty() && volume.read_only)
      note(spec.name, volume.target + " stays writable, as its volume has no folders");
    if (owner == spec.name)
      task.data = {folder.empty() ? volume.target : "data",
                   megabytes == 0 ? kDefaultMegabytes : megabytes};
    const Volume mount{folder, volume.target, volume.read_only};
    if (owner != spec.name && owner != task.container.data_owner) {
      task.container.other_data.push_back({owner, mount});
    } else if (!folder.empty()) {
      task.container.data_folders.push_back(mount);
    }
  }
  return check_same_machine(spec.name, owners);
}

void DataPlanner::record_data_names() {
  std::set<DataPlace> named;
  for (const DataUse& use : uses_) {
    if (use.found && !use.volume.source.empty() && named.insert(*use.found).second)
      plan_.names[use.found->owner].push_back({use.volume.source, use.found->folder});
  }
  // Also record the folders that have no name. Otherwise only the stored versions show that they
  // exist, and old versions are eventually dropped.
  for (const auto& [place, source] : catalog_) {
    const std::string& owner = new_name_of(place.owner);
    if (source.empty() && index_.contains(owner) && !named.contains({owner, place.folder}))
      plan_.names[owner].push_back({"", place.folder});
  }
}

Result<DataPlan> plan_data(const Stack& stack, const State& state) {
  DataPlan plan{.stack = stack};
  if (!stack.project.empty()) {
    auto match = match_project(stack, state);
    TRY(match);
    plan.match = *std::move(match);
  }
  DataCatalog catalog = catalog_of(state);
  auto uses = search_data(stack, state, plan.match, catalog);
  TRY(uses);
  TRY(DataPlanner(state, std::move(catalog), *std::move(uses), plan).run());
  return plan;
}

}  // namespace meseta::services
