#include "backends/linux/containers/volumes/guard_file.hpp"

#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <fstream>

#include "backends/linux/containers/volumes/volume_note.hpp"
#include "backends/linux/containers/volumes/volume_store.hpp"
#include "backends/linux/io/os/durable_file.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "engine/base/try.hpp"

namespace meseta {
namespace {

constexpr std::string_view kGuardFormat = "meseta guard 1\n";

std::string guard_path(const std::string& work, const PersistentVolume& volume) {
  return VolumeNote::folder(work, volume) + "/guard";
}

// Reserves a disk block in a spare file, which write_guard() frees. A full disk is a reason to move
// data away, and the move must be able to write the guard.
void reserve_block_for(const std::string& guard) {
  const std::string path = guard + ".spare";
  if (access(path.c_str(), F_OK) != 0) std::ofstream(path) << std::string(1'024, ' ');
}

}  // namespace

Result<services::VolumeGuard> read_guard(const std::string& work, const PersistentVolume& volume) {
  const std::string path = guard_path(work, volume);
  const auto text = read_file(path);
  if (!text && errno == ENOENT) return services::VolumeGuard::of_new(volume.id);
  if (!text) return refuse(path + ": " + strerror(errno));
  if (text->starts_with(kGuardFormat)) {
    const auto guard = services::from_data_bytes<services::VolumeGuard>(
        std::string_view(*text).substr(kGuardFormat.size()));
    if (guard && guard->phase <= services::VolumeGuard::Phase::Complete) return *guard;
  }
  return refuse(path + " is damaged, or was written by a later release");
}

Result<void> write_guard(const std::string& work, const PersistentVolume& volume,
                         const services::VolumeGuard& guard) {
  const std::string path = guard_path(work, volume);
  ::unlink((path + ".spare").c_str());
  const auto written = write_durably(path, std::string(kGuardFormat) + services::data_bytes(guard));
  reserve_block_for(path);
  return written ? written : refuse(path + ": " + written.error().message);
}

Result<void> begin_guard(const std::string& work, const PersistentVolume& volume, bool adopted) {
  const std::string path = guard_path(work, volume);
  // A failed removal of an earlier volume can have left a guard file behind.
  if (!adopted) ::unlink(path.c_str());
  if (!adopted || access(path.c_str(), F_OK) == 0 ||
      services::VolumeGuard::of_new(volume.id).wait_reason().empty())
    return {};
  return write_guard(work, volume, {});
}

Result<void> check_volume_is_usable(const std::string& work, const PersistentVolume& volume) {
  TRY(check_volume_is_ready(work, volume));
  reserve_block_for(guard_path(work, volume));
  const auto guard = read_guard(work, volume);
  const std::string why = guard ? guard->wait_reason() : guard.error().message;
  if (why.empty()) return {};
  return refuse("volume '" + volume.id + "' of role '" + volume.role + "': " + why);
}

}  // namespace meseta
