#include "backends/linux/containers/init/volume_owner.hpp"

#include <endian.h>
#include <fcntl.h>
#include <linux/posix_acl.h>
#include <linux/posix_acl_xattr.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "backends/linux/containers/init/mount_calls.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/folder_tree.hpp"
#include "backends/linux/io/os/open_within.hpp"

namespace meseta::init {

namespace {

// An ACL in the kernel's binary format. libacl is not used, because few systems have it as a static
// library.
struct StoredAccessList {
  // The number of entries that fit into one ext4 block.
  static constexpr std::size_t kEntriesMax = 500;
  posix_acl_xattr_header header{htole32(POSIX_ACL_XATTR_VERSION)};
  std::array<posix_acl_xattr_entry, kEntriesMax> entries{};
};

// Grants `access` to `user` in the ACL `name` of the folder at `path`. The folder's owner is added
// too, so that the owner can access the files that other users create.
bool add_to_list(const char* name, const std::string& path, const struct stat& folder, uid_t user,
                 unsigned access) {
  constexpr unsigned kNoId = ~0U;
  std::map<std::pair<unsigned, unsigned>, unsigned> rights{
      {{ACL_USER_OBJ, kNoId}, folder.st_mode >> 6U},
      {{ACL_GROUP_OBJ, kNoId}, folder.st_mode >> 3U},
      {{ACL_MASK, kNoId}, folder.st_mode >> 3U},
      {{ACL_OTHER, kNoId}, folder.st_mode}};
  StoredAccessList list;
  if (getxattr(path.c_str(), name, &list, sizeof list) < 0 && errno != ENODATA) return false;
  for (const posix_acl_xattr_entry& entry : list.entries) {
    if (entry.e_tag != 0)
      rights[{le16toh(entry.e_tag), le32toh(entry.e_id)}] = le16toh(entry.e_perm);
  }
  rights[{ACL_USER, folder.st_uid}] |= access;
  rights[{ACL_USER, user}] |= access;
  rights[{ACL_MASK, kNoId}] |= access;
  errno = EUSERS;
  if (rights.size() > list.entries.size()) return false;
  std::size_t count = 0;
  for (const auto& [who, what] : rights) {
    list.entries[count++] = {htole16(static_cast<std::uint16_t>(who.first)),
                             htole16(static_cast<std::uint16_t>(what & 7U)), htole32(who.second)};
  }
  return setxattr(path.c_str(), name, &list, sizeof list.header + count * sizeof list.entries[0],
                  0) == 0;
}

// Makes `user` the owner of the files below `folder` that belong to the folder's previous owner.
// Files with several hard links are left unchanged, because one of the links may be outside the
// volume.
void chown_files_below(const std::string& folder, const struct stat& before, const Ids& user) {
  const auto give = [&](int above, const char* name, const struct stat& seen) {
    if (above == AT_FDCWD || seen.st_uid != before.st_uid) return;
    const Descriptor file = open_within(above, name, O_PATH | O_NOFOLLOW, RESOLVE_NO_XDEV);
    struct stat about {};
    if (fstat(file.get(), &about) != 0 || about.st_uid != before.st_uid || S_ISCHR(about.st_mode) ||
        S_ISBLK(about.st_mode) || (!S_ISDIR(about.st_mode) && about.st_nlink > 1)) {
      return;
    }
    static_cast<void>(fchownat(file.get(), "", user.uid, user.gid, AT_EMPTY_PATH));
  };
  visit_tree(folder + "/.", {.found = give});
}

// Takes a lock that serializes containers which share a volume and start at the same time. It locks
// the parent folder, because databases lock the volume itself. It stops waiting after about two
// seconds, because any user may be able to hold that lock.
Descriptor lock_shared_volume(const PlannedVolume& volume) {
  Descriptor above(open((volume.folder + "/..").c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  for (int i = 0; i < 2'000 && flock(above.get(), LOCK_EX | LOCK_NB) != 0 && errno == EAGAIN; ++i) {
    usleep(1'000);
  }
  return above;
}

}  // namespace

bool grant_volume_access(const Ids& user, const PlannedVolume& volume, int folder) {
  if (user.uid == 0) return true;
  const Descriptor turn = volume.shared ? lock_shared_volume(volume) : Descriptor();
  struct stat about {};
  if (fstat(folder, &about) != 0) return false;
  if (about.st_uid == user.uid) return true;
  const std::string path = "/proc/self/fd/" + std::to_string(folder);
  if (geteuid() == 0 && !volume.read_only && (!volume.shared || about.st_uid == 0)) {
    // The tree is not walked in the state Changing, because the caller is then the agent, which
    // cannot wait that long. The folder itself changes owner last, so that after a crash the next
    // launch resumes the walk.
    if (!volume.shared && volume.state != PlannedVolume::State::Changing)
      chown_files_below(path, about, user);
    return fchownat(folder, "", user.uid, user.gid, AT_EMPTY_PATH) == 0;
  }
  const unsigned access = ACL_READ | ACL_EXECUTE | (volume.read_only ? 0 : ACL_WRITE);
  if ((about.st_mode & access) == access) return true;
  return (volume.read_only ||
          add_to_list("system.posix_acl_default", path, about, user.uid, access)) &&
         add_to_list("system.posix_acl_access", path, about, user.uid, access);
}

}  // namespace meseta::init
