#include "backends/linux/containers/volumes/volume_note.hpp"

#include <algorithm>
#include <array>
#include <sstream>

#include "backends/linux/containers/volumes/volume_folders.hpp"
#include "backends/linux/io/os/durable_file.hpp"
#include "backends/linux/io/os/folder_tree.hpp"
#include "backends/linux/io/os/percent.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

// The names of the disk types, in the order of the values of DiskSource.
constexpr std::array<std::string_view, 3> kNotedSources{"ROOT", "PATH", "MOUNT"};

std::string note_folder(const std::string& work, const PersistentVolume& volume) {
  std::string role = volume.role;
  std::replace(role.begin(), role.end(), '/', ' ');
  return work + "/volume_notes/" + role + "/" + volume.id;
}

std::optional<VolumeNote> read_volume_note(const std::string& work, const PersistentVolume& named) {
  std::istringstream lines(read_file(note_folder(work, named) + "/note").value_or(""));
  VolumeNote note{named, ""};
  std::string source;
  for (std::string* const line : {&source, &note.volume.root, &note.identity})
    std::getline(lines, *line);
  if (unsigned mode = 0; lines >> mode) note.mode &= mode;
  if (std::int64_t bytes = 0; lines >> bytes) note.volume.bytes = bytes;
  const auto* const found = std::find(kNotedSources.begin(), kNotedSources.end(), source);
  if (found == kNotedSources.end()) return std::nullopt;
  note.volume.source = static_cast<DiskSource>(found - kNotedSources.begin());
  note.volume.root = percent_decoded(note.volume.root);
  return note;
}

}  // namespace

std::optional<VolumeNote> VolumeNote::of(const std::string& work, const PersistentVolume& volume) {
  auto note = read_volume_note(work, volume);
  if (note && (note->volume.source != volume.source || note->volume.root != volume.root))
    note.reset();
  return note;
}

std::vector<VolumeNote> VolumeNote::all(const std::string& work) {
  std::vector<VolumeNote> notes;
  for (const PersistentVolume& volume : volumes_below(work + "/volume_notes")) {
    if (auto note = read_volume_note(work, volume)) notes.push_back(*std::move(note));
  }
  return notes;
}

std::string VolumeNote::folder(const std::string& work, const PersistentVolume& volume) {
  return note_folder(work, volume);
}

Result<void> VolumeNote::write(const std::string& work) const {
  const std::string folder = note_folder(work, volume);
  TRY(make_durable_folder(work + "/volume_notes", 0700));
  TRY(make_durable_folder(folder, 0700));
  const std::string source(kNotedSources.at(static_cast<std::size_t>(volume.source)));
  const auto written = write_durably(
      folder + "/note", source + "\n" + percent_encoded(volume.root, "/") + "\n" + identity + "\n" +
                            std::to_string(mode) + "\n" + std::to_string(volume.bytes) + "\n");
  if (!written) return refuse(folder + "/note: " + written.error().message);
  return {};
}

void VolumeNote::remove(const std::string& work) const { remove_tree(note_folder(work, volume)); }

}  // namespace meseta
