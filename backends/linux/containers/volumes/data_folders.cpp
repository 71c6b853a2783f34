#include "backends/linux/containers/volumes/data_folders.hpp"

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "api/container_labels.hpp"
#include "backends/linux/containers/common/mounts.hpp"
#include "backends/linux/containers/volumes/guard_file.hpp"
#include "backends/linux/containers/volumes/volume_folders.hpp"
#include "backends/linux/containers/volumes/volume_note.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/text_cursor.hpp"
#include "services/data_volume.hpp"

namespace meseta {

namespace {

constexpr std::size_t kDataFoldersMax = 100;

bool is_data_folder_name(const std::string& name) {
  return !name.empty() && !name.starts_with('.') &&
         name.find_first_of(std::string_view("/\0", 2)) == std::string::npos;
}

Result<PlannedVolume> data_folder_in(const std::string& label, const ContainerConfig& container) {
  const std::size_t slash = label.find('/');
  const std::size_t colon = label.find(":/", slash);
  const auto malformed = [&] {
    return refuse(std::string(api::kDataFolderLabel) + " is " + quote_input(label) +
                  "; expected VOLUME/NAME:PATH:rw, where VOLUME is divided into data folders");
  };
  if (colon == std::string::npos || !(label.ends_with(":ro") || label.ends_with(":rw")))
    return malformed();
  PersistentVolume volume{.role = container.role, .id = label.substr(0, slash)};
  const std::string name = label.substr(slash + 1, colon - slash - 1);
  if (!has_data_folders(volume.id) || !is_data_folder_name(volume.id) ||
      !is_data_folder_name(name) || volume.role.empty())
    return malformed();
  auto note = VolumeNote::of(container.work, volume);
  if (note) volume.bytes = note->volume.bytes;
  for (const PersistentVolume& held : container.persistent) {
    if (held.id == volume.id && held.role == volume.role) volume.bytes = held.bytes;
  }
  if (note && std::exchange(note->volume.bytes, volume.bytes) != volume.bytes)
    TRY(note->write(container.work));  // The volume's size has changed, so update its note.
  std::error_code error;
  PlannedVolume place{.role = volume.role,
                      .id = volume.id,
                      .folder = std::filesystem::canonical(volume.folder(container.work), error),
                      .inner_path = name + "/data",
                      .target = label.substr(colon + 1, label.size() - colon - 4),
                      .bytes = static_cast<std::uint64_t>(volume.bytes),
                      .read_only = label.ends_with(":ro"),
                      .shared = true};
  if (error)
    return refuse(place.error("the volume is not available on this agent: " + error.message()));
  TRY(check_volume_is_usable(container.work, volume));
  TRY(make_durable_folder(place.source(), 0755));
  return place;
}

Result<void> apply_subpath(const std::string& label, std::vector<PlannedVolume>& places) {
  const std::size_t colon = label.find(':');
  const auto place = std::ranges::find(places, label.substr(0, colon), &PlannedVolume::target);
  if (colon == std::string::npos || place == places.end() ||
      !is_plain_path(label.substr(colon + 1))) {
    return refuse(std::string(api::kSubpathLabel) + " is " + quote_input(label) +
                  "; expected the path of a data folder, a colon, and a relative path that does "
                  "not contain '..'");
  }
  place->subpath = label.substr(colon + 1);
  return {};
}

}  // namespace

bool has_data_folders(const std::string& volume_id) {
  return volume_id.ends_with(services::kFoldersSuffix);
}

bool names_data_folders(const ContainerConfig& container) {
  return std::ranges::any_of(container.labels,
                             [](const auto& one) { return one.first == api::kDataFolderLabel; });
}

Result<std::vector<PlannedVolume>> data_folders_of(const ContainerConfig& container) {
  std::vector<PlannedVolume> places;
  for (const auto& [key, value] : container.labels) {
    if (key != api::kDataFolderLabel) continue;
    if (places.size() == kDataFoldersMax) return refuse("expected at most 100 data folders");
    auto place = data_folder_in(value, container);
    TRY(place);
    places.push_back(*std::move(place));
  }
  for (const auto& [key, value] : container.labels) {
    if (key == api::kSubpathLabel) TRY(apply_subpath(value, places));
  }
  return places;
}

}  // namespace meseta
