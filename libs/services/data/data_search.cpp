#include "services/data/data_search.hpp"

#include <algorithm>
#include <set>

#include "engine/base/try.hpp"

namespace meseta::services {

namespace {

constexpr std::size_t kUsesMax = 4'000;

std::string_view without_suffix(std::string_view folder) {
  return folder.substr(0, folder.find_last_not_of('_') + 1);
}

class DataSearch {
 public:
  DataSearch(const Stack& stack, const State& state, const ProjectMatch& match, DataCatalog catalog)
      : stack_(stack), state_(state), match_(match), catalog_(std::move(catalog)) {
    for (std::size_t i = 0; i < stack.services.size(); ++i) add_uses(i);
  }

  Result<std::vector<DataUse>> run() && {
    if (stack_.project.empty()) {
      search_for_services_file();
      return std::move(uses_);
    }
    if (uses_.size() > kUsesMax) {
      return refuse("the services mount " + std::to_string(uses_.size()) +
                    " volumes and folders; expected at most " + std::to_string(kUsesMax) +
                    " in a project");
    }
    use_stored_names();
    // Prefer data that a container already mounts at the same path. Within each pass, prefer the
    // service's own mounts to the mounts of other services.
    for (const bool same_target : {true, false}) {
      for (DataUse& use : uses_) {
        if (!use.found && !same_target) TRY(check_unambiguous(use));
        if (!use.found) take(use, present_place(use, same_target));
      }
      for (DataUse& use : uses_) {
        if (!use.found) use.found = named_place(use);
        if (use.found) continue;
        TRY(check_neighbours(use));
        const auto place = unnamed_place(use, same_target);
        TRY(place);
        take(use, *place);
      }
    }
    // Look up the remaining mounts once more, because a service that comes later in the file may
    // have given a folder the name that they use.
    for (DataUse& use : uses_) {
      if (!use.found) use.found = named_place(use);
    }
    return std::move(uses_);
  }

 private:
  void add_uses(std::size_t index) {
    const ServiceSpec& spec = stack_.services[index];
    const std::size_t first = uses_.size();
    for (const DataMount& mount : mounts_of(spec.name, spec.task)) {
      uses_.push_back({index, {mount.place.folder, mount.target, mount.read_only}, mount.place});
      if (mount.place.owner == spec.name) claimed_.insert(mount.place);
    }
    named_.insert(spec.name);
    for (const ComposeVolume& volume : spec.compose_volumes) {
      if (volume.source.starts_with('/')) continue;
      const auto same =
          std::find_if(uses_.begin() + static_cast<std::ptrdiff_t>(first), uses_.end(),
                       [&](auto& one) { return one.volume.target == volume.target; });
      (same == uses_.end() ? uses_.emplace_back(DataUse{index}) : *same).volume = volume;
    }
    if (!stack_.project.empty()) return;
    for (const ContainerSettings::Mount& copy : spec.task.container.mounts)
      uses_.push_back({index, {.target = copy.target}});
  }

  // Replaces a volume name by the equivalent name that is already stored. Docker calls the volume
  // `rows` of the project `shop` `shop_rows`, and a file can use either name.
  void use_stored_names() {
    std::set<std::string> stored;
    for (const auto& [place, source] : catalog_) {
      if (match_.members.contains(place.owner)) stored.insert(source);
    }
    std::set<std::string> named;
    for (const DataUse& use : uses_) named.insert(use.volume.source);
    for (DataUse& use : uses_) {
      std::string& source = use.volume.source;
      const auto is_same = [&](const std::string& other) {
        const auto in_project = [&](const std::string& project) {
          return is_docker_name(source, project, other) || is_docker_name(other, project, source);
        };
        return (in_project(match_.project.name) || in_project(stack_.space)) &&
               !named.contains(other);
      };
      if (stored.contains(source)) continue;
      if (const auto other = std::ranges::find_if(stored, is_same); other != stored.end())
        source = *other;
    }
  }

  [[nodiscard]] const ServiceSpec& spec_of(const DataUse& use) const {
    return stack_.services[use.service];
  }

  [[nodiscard]] std::vector<DataMount> present_mounts(const DataUse& use) const {
    const Service* const service = state_.find(spec_of(use).name);
    if (service == nullptr || (service->removed && !holds_data(*service))) return {};
    std::vector<DataMount> all = mounts_of(service->name, service->target.task);
    std::erase_if(all, [&](const DataMount& one) { return !catalog_.contains(one.place); });
    return all;
  }

  [[nodiscard]] bool is_shared_folder(const std::string& folder) const {
    return std::ranges::any_of(state_.services, [&](const Service& one) {
      const ContainerSettings& container = one.target.task.container;
      return !container.data_owner.empty() &&
             std::ranges::count(container.data_folders, folder, &Volume::host) > 0;
    });
  }

  // Returns true if the existing `folder` may hold the data of `use`. A conversion names the folder
  // of a named volume after that volume. So if a volume of the file has the folder's name and no
  // other folder has that name, a path source gets the folder only if a container already mounts it
  // at the same path (`shows_it`).
  [[nodiscard]] bool may_have(const std::string& folder, const DataUse& use, bool shows_it) const {
    const std::string& source = use.volume.source;
    // If a Compose volume sets `name`, its folder is still named after the volume's key.
    if (use.declared && use.declared->folder == folder && !source.starts_with('.')) return true;
    if (!may_be_folder_of(folder, source)) return false;
    const auto is_named = [&](const DataUse& one) {
      return one.volume.source == folder && !one.found &&
             (one.declared || is_shared_folder(folder));
    };
    const auto is_alike = [&](const auto& one) { return one.first.folder == folder; };
    return shows_it || source == folder || std::ranges::none_of(uses_, is_named) ||
           std::ranges::count_if(catalog_, is_alike) > 1;
  }

  void take(DataUse& use, const std::optional<DataPlace>& place) {
    use.found = place;
    if (place && !use.volume.source.empty()) catalog_[*place] = use.volume.source;
  }

  [[nodiscard]] std::optional<DataPlace> present_place(const DataUse& use, bool same_target) const {
    const std::string& source = use.volume.source;
    for (const DataMount& mount : present_mounts(use)) {
      if (same_target && mount.target != use.volume.target) continue;
      const std::string& known = catalog_.at(mount.place);
      const std::string& folder = mount.place.folder;
      // A folder without a stored name merely resembles the source, so prefer a folder whose stored
      // name matches.
      const auto named = known.empty() && !folder.empty() ? named_place(use) : std::nullopt;
      if (named && !state_.find(named->owner)->project.empty()) continue;
      const bool may_be_it = !folder.empty() ? may_have(folder, use, same_target)
                                             : same_target || use.declared.has_value();
      if (source.empty() ? same_target : known.empty() ? may_be_it : known == source)
        return mount.place;
    }
    return std::nullopt;
  }

  // Returns an error if two existing folders could both hold the data of `use`. Sources such as
  // ./a-b and ./a/b get folders that can be distinguished only by their mount paths.
  [[nodiscard]] Result<void> check_unambiguous(const DataUse& use) const {
    const auto may_be_it = [&](const DataMount& one) {
      return catalog_.at(one.place).empty() &&
             may_be_folder_of(one.place.folder, use.volume.source);
    };
    if (std::ranges::count_if(present_mounts(use), may_be_it) < 2) return {};
    return refuse(
        "'" + spec_of(use).name + "' has two folders that could correspond to " +
        use.volume.source +
        "; first deploy with the previous mount path in the container, and then change the path");
  }

  // Returns the volume and folder that the project has stored for the source of `use`, if any. If
  // there are several, it prefers the service's own volume, and then the volume of a service that
  // has not been taken down.
  [[nodiscard]] std::optional<DataPlace> named_place(const DataUse& use) const {
    std::optional<DataPlace> best;
    const auto rank = [&](const DataPlace& one) {
      return std::pair(one.owner != spec_of(use).name, state_.find(one.owner)->removed);
    };
    for (const auto& [place, source] : catalog_) {
      if (source.empty() || source != use.volume.source) continue;
      const bool is_ours =
          match_.members.contains(place.owner) || state_.find(place.owner)->project.empty();
      if (is_ours && (!best || rank(place) < rank(*best))) best = place;
    }
    return best;
  }

  [[nodiscard]] Result<void> check_neighbours(const DataUse& use) const {
    for (const auto& [place, source] : catalog_) {
      if (!use.declared || source != use.volume.source || !match_.neighbours.contains(place.owner))
        continue;
      return refuse("'" + spec_of(use).name + "' mounts '" + source + "', and so does '" +
                    place.owner + "' of the project '" + state_.find(place.owner)->project.name +
                    "'; if that is the same project, add --take-over; otherwise choose another "
                    "name for the volume, or another namespace with -n");
    }
    return {};
  }

  // Returns a service that was deployed by an earlier release, is not in the file, and mounts
  // `place` the way `use` does. Returns null if there is none.
  [[nodiscard]] const Service* earlier_user(const DataUse& use, const DataPlace& place) const {
    for (const Service& other : state_.services) {
      if (!other.project.empty() || named_.contains(other.name)) continue;
      const bool is_alike = have_same_program(other.target.task, spec_of(use).task);
      for (const DataMount& mount : mounts_of(other.name, other.target.task)) {
        if (mount.place != place) continue;
        const bool is_there = mount.target == use.volume.target;
        // A volume without folders has no name to compare, so only the image and the mount path can
        // identify it.
        const auto has_path = [&](const DataUse& one) {
          return one.service == use.service && one.volume.target == mount.target;
        };
        if (place.folder.empty() ? is_alike && (is_there || std::ranges::none_of(uses_, has_path))
                                 : is_there || is_alike)
          return &other;
      }
    }
    return nullptr;
  }

  [[nodiscard]] Result<std::optional<DataPlace>> unnamed_place(const DataUse& use,
                                                               bool same_target) const {
    std::optional<DataPlace> best;
    const Service* const present = state_.find(spec_of(use).name);
    for (const auto& entry : catalog_) {
      const DataPlace& place = entry.first;
      if (!entry.second.empty() || use.volume.source.empty() ||
          (!place.folder.empty() && !may_have(place.folder, use, true)))
        continue;
      const Service& owner = *state_.find(place.owner);
      const auto is_there = [&](const DataMount& one) {
        return one.place == place && one.target == use.volume.target;
      };
      const bool shows_it = std::ranges::any_of(state_.services, [&](const Service& one) {
        return std::ranges::any_of(mounts_of(one.name, one.target.task), is_there);
      });
      if (same_target && !shows_it) continue;
      if (!place.folder.empty() && !may_have(place.folder, use, shows_it)) continue;
      if (match_.members.contains(owner.name) && !place.folder.empty()) return place;
      if (!owner.project.empty()) continue;
      const bool is_new = present == nullptr || present->removed;
      const bool is_renamed = is_new && earlier_user(use, place) != nullptr;
      // An unchanged file can have copies of local files and unused volumes whose names also occur
      // in another project. Such mounts must not claim that project's data.
      const bool is_edited =
          is_new || (!present->project.empty() &&
                     present->project.outline_hash != stack_.project.outline_hash);
      const bool wants_data = use.declared || (!use.volume.source.starts_with('.') && is_edited);
      if (!is_renamed && (place.folder.empty() || !wants_data)) continue;
      if (!stack_.takes_over && !(is_renamed && match_.may_rename_older)) {
        return refuse(
            "'" + spec_of(use).name + "' mounts '" + use.volume.source + "', and '" + owner.name +
            "', which has no project yet, has a matching volume; if that service belongs to this "
            "project, add --take-over; otherwise first redeploy the file that defines '" +
            owner.name + "', or choose another namespace with -n");
      }
      if (!best || state_.find(best->owner)->removed) best = place;
    }
    return best;
  }

  // Returns true if `use` refers to the data that the service already mounts with `mount`, even if
  // the file names a different owner or folder.
  [[nodiscard]] bool describes(const DataUse& use, const DataMount& mount) const {
    const Service& service = *state_.find(spec_of(use).name);
    const DataPlace& place = mount.place;
    if (!use.declared) return catalog_.at(place).starts_with('.');
    const DataPlace& written = *use.declared;
    const bool is_alike = place.folder.empty() || written.folder.empty() ||
                          without_suffix(place.folder) == without_suffix(written.folder);
    if (!is_alike || !mount.target.starts_with('/')) return false;
    if (!service.project.empty() || written.owner == place.owner) return true;
    return named_.contains(place.owner) && named_.contains(written.owner) &&
           !claimed_.contains(place) && !catalog_.contains(written);
  }

  void search_for_services_file() {
    std::map<DataPlace, DataPlace> meant;
    for (DataUse& use : uses_) {
      for (const DataMount& mount : present_mounts(use)) {
        if (mount.target != use.volume.target || !describes(use, mount)) continue;
        use.found = mount.place;
        if (use.declared) meant.emplace(*use.declared, mount.place);
      }
    }
    for (DataUse& use : uses_) {
      if (use.found || !use.declared) continue;
      if (const auto other = meant.find(*use.declared); other != meant.end()) {
        use.found = other->second;
      } else if (catalog_.contains(*use.declared)) {
        use.found = use.declared;
      }
    }
  }

  const Stack& stack_;
  const State& state_;
  const ProjectMatch& match_;
  // A copy of the catalog, to which the search adds the sources that it assigns to folders.
  DataCatalog catalog_;
  std::vector<DataUse> uses_;
  std::set<std::string> named_;  // The names of the services in the file.
  // The volumes and folders that the file assigns to a service which also mounts them itself.
  std::set<DataPlace> claimed_;
};

}  // namespace

Result<std::vector<DataUse>> search_data(const Stack& stack, const State& state,
                                         const ProjectMatch& match, const DataCatalog& catalog) {
  return DataSearch(stack, state, match, catalog).run();
}

}  // namespace meseta::services
