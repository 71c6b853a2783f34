#include "backends/linux/containers/containerizers/docker/keeper/sandbox_access.hpp"

#include <endian.h>
#include <fcntl.h>
#include <linux/posix_acl.h>
#include <linux/posix_acl_xattr.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdint>
#include <cstring>
#include <filesystem>
#include <string>
#include <system_error>

#include "backends/linux/io/os/descriptor.hpp"
#include "engine/base/try.hpp"

namespace meseta::docker {

namespace {

constexpr int kFolderDepthMax = 256;

// Sets an ACL that gives both `user` and the file's owner the owner's permissions. The ACL is
// written directly, because few systems have libacl as a static library.
bool share_file(const std::string& path, const struct stat& file, uid_t user) {
  const auto entry = [](std::uint16_t tag, unsigned access, uid_t id = ~0U) {
    return posix_acl_xattr_entry{htole16(tag), htole16(static_cast<std::uint16_t>(access & 7U)),
                                 htole32(id)};
  };
  const unsigned own = file.st_mode >> 6U;
  const struct {
    posix_acl_xattr_header header;
    std::array<posix_acl_xattr_entry, 6> entries;
  } list{
      {htole32(POSIX_ACL_XATTR_VERSION)},
      {entry(ACL_USER_OBJ, own), entry(ACL_USER, own, std::min(user, file.st_uid)),
       entry(ACL_USER, own, std::max(user, file.st_uid)), entry(ACL_GROUP_OBJ, file.st_mode >> 3U),
       entry(ACL_MASK, own), entry(ACL_OTHER, file.st_mode)}};
  const auto set = [&](const char* name) {
    return setxattr(path.c_str(), name, &list, sizeof list, 0) == 0;
  };
  // The default ACL of a folder lets the agent read and remove the files that the container creates
  // in it.
  return set("system.posix_acl_access") &&
         (!S_ISDIR(file.st_mode) || set("system.posix_acl_default"));
}

bool is_mount_point(const Descriptor& file) {
  struct statx about {};
  return statx(file.get(), "", AT_EMPTY_PATH, 0, &about) == 0 &&
         (about.stx_attributes & STATX_ATTR_MOUNT_ROOT) != 0;
}

// Gives `user` access to `name` and everything below it. Files are addressed through descriptors,
// because other processes of the owner can rename files in the sandbox at the same time.
Result<void> grant_tree_access(const std::filesystem::path& name, const init::Ids& user,
                               uid_t owner, int depth) {
  if (depth > kFolderDepthMax) {
    return refuse("expected at most " + std::to_string(kFolderDepthMax) + " levels of folders");
  }
  const Descriptor file(open(name.c_str(), O_PATH | O_NOFOLLOW | O_CLOEXEC));
  struct stat about {};
  if (file.get() < 0 || fstat(file.get(), &about) != 0) return refuse(strerror(errno));
  if (about.st_uid != owner || (depth > 0 && is_mount_point(file))) return {};
  const std::string path = "/proc/self/fd/" + std::to_string(file.get());
  if (S_ISDIR(about.st_mode)) {
    std::error_code error;
    for (std::filesystem::directory_iterator next(path, error), end; next != end;
         next.increment(error)) {
      TRY(grant_tree_access(next->path(), user, owner, depth + 1));
    }
    if (error) return refuse(error.message());
  }
  const bool opened = geteuid() == 0
                          ? fchownat(file.get(), "", user.uid, user.gid, AT_EMPTY_PATH) == 0
                          : S_ISLNK(about.st_mode) || share_file(path, about, user.uid);
  if (!opened) return refuse(strerror(errno));
  return {};
}

}  // namespace

Result<void> grant_sandbox_access(const init::Ids& user, uid_t owner) {
  if (user.uid == owner) return {};
  const auto opened = grant_tree_access(".", user, owner, 0);
  if (opened) return {};
  return refuse("cannot make the sandbox accessible to user " + std::to_string(user.uid) + ": " +
                opened.error().message);
}

}  // namespace meseta::docker
