#include "backends/linux/containers/volumes/volume_survey.hpp"

#include "backends/linux/containers/volumes/volume_folders.hpp"
#include "backends/linux/containers/volumes/volume_note.hpp"
#include "backends/linux/containers/volumes/volume_store.hpp"

namespace meseta {

std::vector<SurveyedVolume> VolumeSurvey::run() const {
  using State = SurveyedVolume::State;
  std::vector<SurveyedVolume> found;
  for (const PersistentVolume& volume : offered) {
    const auto ready = check_volume_is_ready(work, volume);
    found.push_back({volume, volume.folder(work), ready ? State::Ready : State::Missing,
                     ready ? "" : ready.error().message});
  }
  for (const PersistentVolume& volume : set_aside) {
    found.push_back({volume, volume.folder(work), State::Missing,
                     "the volume does not fit on the disk that --resources declares"});
  }
  std::set<std::string> seen = claimed;
  const auto look_at = [&](const PersistentVolume& place) {
    const std::string path = place.folder(work);
    if (seen.insert(path).second && holds_data(path))
      found.push_back({place, path, State::Unknown, ""});
  };
  const auto look_on = [&](PersistentVolume place) {
    if (place.source == DiskSource::Mount) return look_at(place);
    // `place` has no role and no id yet, so its folder is the parent folder of all roles.
    for (const PersistentVolume& named : volumes_below(place.folder(work))) {
      place.role = named.role;
      place.id = named.id;
      look_at(place);
    }
  };
  for (const VolumeNote& note : VolumeNote::all(work)) look_at(note.volume);
  look_on({});
  for (const PersistentVolume& disk : disks) look_on(disk);
  return found;
}

}  // namespace meseta
