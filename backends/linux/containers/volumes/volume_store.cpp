#include "backends/linux/containers/volumes/volume_store.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <cerrno>
#include <climits>
#include <cstring>
#include <filesystem>
#include <utility>

#include "backends/linux/containers/volumes/guard_file.hpp"
#include "backends/linux/containers/volumes/volume_folders.hpp"
#include "backends/linux/containers/volumes/volume_note.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/fault_point.hpp"
#include "backends/linux/io/os/file_name.hpp"
#include "backends/linux/io/os/folder_tree.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/role.hpp"

namespace meseta {

namespace {

constexpr const char* kAdoptionFile = "/.meseta-adopt";
constexpr const char* kLostAndFound = "/lost+found";

std::string mount_point_mark(const std::string& work, const PersistentVolume& disk) {
  return work + "/mount_points/" + encoded_file_name(disk.root);
}

// VolumeData implements the operations on the data of one volume.
class VolumeData {
 public:
  VolumeData(const std::string& work, const PersistentVolume& volume)
      : work_(work), volume_(volume), folder_(volume.folder(work)) {}

  [[nodiscard]] Result<void> named(Result<void> result) const {
    if (result) return result;
    return refuse("volume '" + volume_.id + "' of role '" + volume_.role +
                  "': " + result.error().message);
  }

  [[nodiscard]] Result<void> check_ready() const {
    TRY(check_names());
    const auto identity = identify();
    TRY(identity);
    const auto note = VolumeNote::of(work_, volume_);
    if (!note) return refuse(folder_ + " was not created for this volume");
    if (note->identity == *identity) return {};
    return refuse(folder_ +
                  " is not the disk on which the volume was created; mount the original disk");
  }

  [[nodiscard]] Result<void> check_vacant() const {
    TRY(check_names());
    if (is_mount()) TRY(identify());
    if (volume_.source == DiskSource::Path && access(disk_folder().c_str(), F_OK) != 0) {
      for (const VolumeNote& note : VolumeNote::all(work_)) {
        if (note.volume.source != DiskSource::Path || note.volume.root != volume_.root) continue;
        return refuse(disk_folder() +
                      " is missing, although other volumes were created in it; mount the disk");
      }
    }
    if (!holds_data(folder_) || should_adopt()) return {};
    return refuse(folder_ +
                  " contains data that belongs to no known volume; adopt or remove the data");
  }

  // Returns true if the folder has a valid `.meseta-adopt` file for this volume. The file is
  // checked carefully, because a task may have created it as a link, a pipe or a huge file.
  [[nodiscard]] bool should_adopt() const {
    const Descriptor file(
        open((folder_ + kAdoptionFile).c_str(), O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC));
    struct stat about {};
    if (fstat(file.get(), &about) != 0 || !S_ISREG(about.st_mode)) return false;
    if (about.st_uid != 0 && about.st_uid != geteuid()) return false;
    const std::string name = volume_.role + "/" + volume_.id;
    std::string text(name.size() + 2, ' ');
    const ssize_t size = read(file.get(), text.data(), text.size());
    text.resize(size < 0 ? 0 : static_cast<std::size_t>(size));
    return text == name || text == name + "\n";
  }

  [[nodiscard]] Result<void> make() const {
    if (!is_mount()) {
      TRY(make_durable_folder(disk_folder(), 0700));
      TRY(make_durable_folder(disk_folder() + "/roles", 0755));
      TRY(make_durable_folder(role_folder(), 0755));
      TRY(make_durable_folder(folder_, 0755));
    }
    TRY(remember_mount_point(work_, volume_));
    fault_point("create: folder made");
    const auto identity = identify();
    TRY(identity);
    VolumeNote note{volume_, *identity};
    if (struct stat about{}; stat(folder_.c_str(), &about) == 0)
      note.mode &= about.st_mode | S_IRWXU;
    if (auto written = note.write(work_); !written) {
      // Writing can fail on a full disk. Clean up here, because the volume will never be destroyed.
      // rmdir(2) does not remove a folder that holds data.
      if (!VolumeNote::of(work_, volume_)) note.remove(work_);
      if (!is_mount()) rmdir(folder_.c_str());
      return written;
    }
    fault_point("create: note written");
    TRY(begin_guard(work_, volume_, should_adopt()));
    if (should_adopt() && ::unlink((folder_ + kAdoptionFile).c_str()) != 0) {
      return refuse(folder_ + kAdoptionFile + ": " + strerror(errno));
    }
    return sync_entries_of(folder_);
  }

  [[nodiscard]] Result<void> destroy(const std::atomic<bool>& stopped) const {
    if (!check_names()) return {};  // A volume with invalid names never had a folder.
    const auto note = VolumeNote::of(work_, volume_);
    Result<void> done = check_ready();
    if (done) done = check_no_link_to_data();
    if (done && note) {
      TRY(remove_data(note->mode, stopped));
    } else if (!holds_data(folder_)) {
      const bool has_disk = !is_mount() && access(disk_folder().c_str(), F_OK) == 0;
      if (has_disk || !note) done = {};
      if (has_disk && access(role_folder().c_str(), F_OK) == 0)
        done = sync_entries_of(role_folder());
    }
    fault_point("destroy: data removed");
    if (note) note->remove(work_);
    fault_point("destroy: note removed");
    return done;
  }

 private:
  [[nodiscard]] bool is_mount() const { return volume_.source == DiskSource::Mount; }
  [[nodiscard]] std::string role_folder() const { return folder_.substr(0, folder_.rfind('/')); }
  [[nodiscard]] std::string disk_folder() const {
    return std::filesystem::path(role_folder()).parent_path().parent_path();
  }

  [[nodiscard]] Result<void> check_names() const {
    TRY(validate_role(volume_.role));
    TRY(validate_disk({.source = volume_.source,
                       .persistence_id = Text(volume_.id),
                       .container_path = Text("any")}));
    if (volume_.role.size() > NAME_MAX) {
      return refuse("the role is too long for a folder name; expected at most 255 bytes");
    }
    if (is_mount() && volume_.root.empty()) return refuse("its MOUNT disk has no root");
    return {};
  }

  // Returns the identity of a Mount disk, or an empty string for other disks. It is needed because
  // the disk's folder also exists when the disk is not mounted. The identity is the creation time
  // of the top folder, because device and file system numbers can change with a reboot.
  [[nodiscard]] Result<std::string> identify() const {
    struct statx about {};
    if (statx(AT_FDCWD, folder_.c_str(), 0, STATX_TYPE | STATX_BTIME, &about) != 0) {
      return refuse(folder_ + " is missing: " + strerror(errno));
    }
    if (!S_ISDIR(about.stx_mode)) return refuse(folder_ + " is not a folder");
    if (!is_mount()) return "";
    const bool mounted = (about.stx_attributes & STATX_ATTR_MOUNT_ROOT) != 0;
    if (const std::string mark = mount_point_mark(work_, volume_);
        !mounted && access(mark.c_str(), F_OK) == 0) {
      return refuse("no disk is mounted at " + folder_ + "; mount it, or remove " + mark +
                    " to use the plain folder");
    }
    const std::string kind = mounted ? "mounted" : "plain";
    if ((about.stx_mask & STATX_BTIME) == 0) return kind;
    return kind + ":" + std::to_string(about.stx_btime.tv_sec) + "." +
           std::to_string(about.stx_btime.tv_nsec);
  }

  // Returns the inode of the disk's lost+found, which must be kept for fsck(8), or 0 if there is
  // none to keep. A task's user may have become its owner.
  [[nodiscard]] ino_t lost_and_found() const {
    struct statx about {};
    const bool is_kept = statx(AT_FDCWD, (folder_ + kLostAndFound).c_str(), AT_SYMLINK_NOFOLLOW,
                               STATX_BASIC_STATS, &about) == 0 &&
                         S_ISDIR(about.stx_mode) && (about.stx_uid == 0 || geteuid() == 0) &&
                         (about.stx_attributes & STATX_ATTR_MOUNT_ROOT) == 0;
    return is_kept ? about.stx_ino : 0;
  }

  [[nodiscard]] Result<void> remove_data(mode_t mode, const std::atomic<bool>& stopped) const {
    // Keep other users out of the disk while it still holds the old data.
    if (is_mount()) reset_rights(folder_, 0700);
    const ino_t kept = is_mount() ? lost_and_found() : 0;
    bool begun = false;
    const auto keeps = [&](const struct stat& about) {
      if (S_ISDIR(about.st_mode)) return about.st_ino == kept;
      if (std::exchange(begun, true)) fault_point("destroy: entry removed");
      return stopped.load();
    };
    // For a Mount disk, pass `FOLDER/.`, so that the top folder itself is not removed.
    const int error = remove_tree(is_mount() ? folder_ + "/." : folder_, keeps);
    if (kept != 0) reset_rights(folder_ + kLostAndFound, 0700);
    if (holds_data(folder_))
      return refuse(folder_ + ": " + strerror(error == 0 ? ENOTEMPTY : error));
    if (is_mount()) reset_rights(folder_, mode);
    return sync_entries_of(is_mount() ? folder_ : role_folder());
  }

  // Fails if the volume's folder is a symbolic link to data. The link can point anywhere, so the
  // data are not removed. The link is kept too, so that surveys report the data as unknown.
  [[nodiscard]] Result<void> check_no_link_to_data() const {
    std::error_code no_link;
    const std::string target = std::filesystem::read_symlink(folder_, no_link);
    if (is_mount() || no_link || !holds_data(folder_)) return {};
    return refuse(folder_ + " is a link to " + target + "; remove the data and the link yourself");
  }

  // Removes the ACLs of `folder`, and gives it to the agent's user with `mode`, as far as the
  // agent's privileges allow.
  static void reset_rights(const std::string& folder, mode_t mode) {
    for (const char* const list : {"system.posix_acl_access", "system.posix_acl_default"}) {
      removexattr(folder.c_str(), list);
    }
    if (chown(folder.c_str(), geteuid(), getegid()) == 0) chmod(folder.c_str(), mode);
  }

  const std::string& work_;
  const PersistentVolume& volume_;
  std::string folder_;
};

}  // namespace

Result<void> check_volume_is_ready(const std::string& work, const PersistentVolume& volume) {
  const VolumeData data(work, volume);
  return data.named(data.check_ready());
}

Result<void> create_volume_data(const std::string& work,
                                const std::vector<PersistentVolume>& volumes) {
  fault_point("create: asked for");
  for (const auto step : {&VolumeData::check_vacant, &VolumeData::make}) {
    for (const PersistentVolume& volume : volumes) {
      const VolumeData data(work, volume);
      TRY(data.named((data.*step)()));
    }
  }
  return {};
}

Result<void> destroy_volume_data(const std::string& work, const PersistentVolume& volume,
                                 const std::atomic<bool>& stopped) {
  fault_point("destroy: asked for");
  const VolumeData data(work, volume);
  return data.named(data.destroy(stopped));
}

Result<void> remember_mount_point(const std::string& work, const PersistentVolume& disk) {
  struct statx about {};
  if (disk.source != DiskSource::Mount ||
      statx(AT_FDCWD, disk.folder(work).c_str(), 0, STATX_TYPE, &about) != 0 ||
      (about.stx_attributes & STATX_ATTR_MOUNT_ROOT) == 0) {
    return {};
  }
  return make_durable_folder(mount_point_mark(work, disk), 0700);
}

Result<void> recover_volume_data(const std::string& work, const PersistentVolume& volume) {
  if (VolumeNote::of(work, volume) && !VolumeData(work, volume).should_adopt()) return {};
  return create_volume_data(work, {volume});
}

}  // namespace meseta
