#include "cli/linux/services/import_plan.hpp"

#include <algorithm>

#include "engine/base/try.hpp"
#include "services/data/project_match.hpp"
#include "text/page_values.hpp"

namespace meseta::cli {

namespace {

using services::FolderStatus;

const FolderStatus* folder_called(const services::ServiceStatus& service, const std::string& name) {
  for (const auto field : {&FolderStatus::source, &FolderStatus::name}) {
    const auto found = std::ranges::find(service.folders, name, field);
    if (found != service.folders.end() && !name.empty()) return &*found;
  }
  const auto found = std::ranges::find_if(service.folders, [&](const FolderStatus& one) {
    return services::is_docker_name(name, service.project.name, one.source);
  });
  return found == service.folders.end() ? nullptr : &*found;
}

std::string folder_names_of(const services::ServiceStatus& service) {
  std::vector<std::string> names;
  names.reserve(service.folders.size());
  for (const FolderStatus& one : service.folders)
    names.push_back(one.source.empty() ? one.name : one.source);
  return join_texts(names, ", ");
}

bool is_whole_volume(const services::ServiceStatus& service, const ArchiveContents& contents) {
  if (!contents.folders) return false;
  const auto is_in_it = [&](const FolderStatus& one) {
    return contents.folders->contains(one.name);
  };
  return service.folders.empty() || contents.folders->empty() ||
         std::ranges::any_of(service.folders, is_in_it);
}

// Returns the folder of the service's volume that the archive replaces, or null if the archive
// replaces the whole volume.
Result<const FolderStatus*> folder_to_replace(const services::ServiceStatus& service,
                                              const ImportFacts& facts) {
  const std::string name = "'" + service.name + "'";
  const bool has_folders = facts.volume.id.ends_with(services::kFoldersSuffix);
  const bool is_named = !facts.volume_name.empty();
  if (!is_named && (!has_folders || !facts.contents || is_whole_volume(service, *facts.contents)))
    return nullptr;
  if (has_folders && service.folders.empty()) {
    return refuse("the volume of " + name +
                  " has folders, and this master can only import all of them together, from an "
                  "archive of the form NAME/data/...; upgrade the master");
  }
  if (const auto* const one = folder_called(service, is_named ? facts.volume_name : service.name))
    return one;
  if (is_named) {
    return refuse(name + " has no volume '" + facts.volume_name + "'; " +
                  (service.folders.empty() ? "omit --volume"
                                           : "its volumes are " + folder_names_of(service)));
  }
  if (service.folders.size() == 1) return &service.folders.front();
  return refuse(name + " has the volumes " + folder_names_of(service) +
                ", and the archive does not say which one it is for; name one with --volume");
}

// If the archive is an export of a volume with folders, returns the path inside the archive that
// holds the files for `folder`. Returns an empty string for any other archive.
Result<std::string> place_in_export(const FolderStatus& folder, const ArchiveContents& contents) {
  if (!contents.is_export || !contents.folders) return "";
  const std::set<std::string>& names = *contents.folders;
  for (const std::string& name : {folder.name, folder.source}) {
    if (names.contains(name)) return name + "/data";
  }
  if (names.empty() || folder.name.empty()) return "";
  if (names.size() == 1) return *names.begin() + "/data";
  return refuse("the archive is an export of the folders " +
                join_texts(std::vector(names.begin(), names.end()), ", ") +
                ", and does not contain '" + folder.name + "'");
}

// Returns true if `top`, the archive's only top folder, merely wraps the files and should be
// stripped. `tar -c /var/lib/mysql` in a container and `docker cp` put the files below the mount
// path or its last component. Docker itself keeps them in a folder `_data`.
bool is_only_a_wrapper(const std::string& top, const FolderStatus& folder) {
  return folder.path.ends_with("/" + top) || ("/" + top).ends_with("/_data");
}

void note_missing_folders(const services::ServiceStatus& service, const ArchiveContents& contents,
                          ImportPlan& plan) {
  for (const FolderStatus& one : service.folders) {
    if (one.name.empty() || !contents.folders || contents.folders->contains(one.name)) continue;
    plan.notes.push_back("warning: the archive lacks the folder " + one.name +
                         ", which will be empty; --volume replaces only one folder");
  }
}

}  // namespace

Result<std::string> owner_of_volume(const std::vector<services::ServiceStatus>& services,
                                    const std::string& argument) {
  std::vector<std::string> keepers;
  for (const services::ServiceStatus& one : services) {
    if (one.volumes.empty()) continue;
    if (one.name == argument) return "";
    if (folder_called(one, argument) != nullptr) keepers.push_back(one.name);
  }
  if (keepers.size() <= 1) return keepers.empty() ? "" : keepers.front();
  return refuse("the services " + join_texts(keepers, ", ") + " each have a volume '" + argument +
                "'; name one of them, and add --volume " + argument);
}

Result<ImportPlan> plan_import(const services::ServiceStatus& service, const ImportFacts& facts) {
  const auto folder = folder_to_replace(service, facts);
  TRY(folder);
  ImportPlan plan;
  services::ImportedPart& part = plan.archive.part;
  if (*folder != nullptr) part.folder = (*folder)->name;
  std::uint64_t bytes = facts.contents ? facts.contents->bytes : facts.stated_bytes;
  if (facts.contents && *folder == nullptr) note_missing_folders(service, *facts.contents, plan);
  if (facts.contents && *folder != nullptr) {
    const auto place = place_in_export(**folder, *facts.contents);
    TRY(place);
    part.from = *place;
    // Add space for the folders that are kept. Only the whole volume is measured, so its total
    // usage serves as an upper bound.
    if (part.from.empty() && service.folders.size() > 1) bytes += facts.used_bytes;
    const std::string& top = facts.contents->top;
    if (!top.empty() && is_only_a_wrapper(top, **folder)) part.from = top;
    if (!part.from.empty()) {
      plan.notes.push_back("importing the files under " + part.from + "/ in the archive");
    } else if (!top.empty()) {
      plan.notes.push_back("warning: the volume will contain only the folder " + top +
                           "/; to import that folder's files instead, pack them with `tar -C " +
                           top + " -c .`");
    }
  }
  const std::uint64_t megabytes = (bytes + (1U << 20U) - 1) >> 20U;
  if (megabytes > facts.volume.megabytes)
    plan.archive.megabytes =
        static_cast<std::uint32_t>(std::min<std::uint64_t>(megabytes, UINT32_MAX));
  return plan;
}

}  // namespace meseta::cli
