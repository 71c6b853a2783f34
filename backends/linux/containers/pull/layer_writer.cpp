#include "backends/linux/containers/pull/layer_writer.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>

#include "backends/linux/containers/pull/limits.hpp"
#include "backends/linux/containers/pull/next_bytes.hpp"
#include "backends/linux/io/os/folder_tree.hpp"
#include "backends/linux/io/os/open_within.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr std::string_view kWhiteoutPrefix = ".wh.";
constexpr std::string_view kOpaque = ".wh..wh..opq";
// The prefix of metadata files of the aufs file system, which are skipped.
constexpr std::string_view kAufsPrefix = ".wh..wh.";
constexpr const char* kCapabilities = "security.capability";
constexpr std::size_t kPathMax = 4096;

std::unexpected<Refusal> refuse_system() { return refuse(strerror(errno)); }

Descriptor open_folder_of_layer(int root, const std::string& path) {
  return open_within(root, path.empty() ? "." : path, O_RDONLY | O_DIRECTORY, RESOLVE_IN_ROOT);
}

bool make_opaque(int folder) { return fsetxattr(folder, "trusted.overlay.opaque", "y", 1, 0) == 0; }

std::array<timespec, 2> times_of(archive_entry* entry) {
  const timespec time{.tv_sec = archive_entry_mtime(entry),
                      .tv_nsec = archive_entry_mtime_nsec(entry)};
  return {time, time};
}

struct Found {
  explicit Found(int folder, const std::string& name)
      : exists(fstatat(folder, name.c_str(), &status, AT_SYMLINK_NOFOLLOW) == 0) {}
  [[nodiscard]] bool is_folder() const { return exists && S_ISDIR(status.st_mode); }
  [[nodiscard]] bool is_whiteout() const {
    return exists && S_ISCHR(status.st_mode) && status.st_rdev == makedev(0, 0);
  }
  struct stat status {};
  bool exists;
};

// Sets the owner and then the mode. The order matters, because changing the owner clears the setuid
// bits, and also the file's capabilities.
bool set_owner(int file, archive_entry* entry) {
  const auto uid = static_cast<uid_t>(archive_entry_uid(entry));
  const auto gid = static_cast<gid_t>(archive_entry_gid(entry));
  return fchown(file, uid, gid) == 0 && fchmod(file, archive_entry_perm(entry) & 07777U) == 0;
}

bool set_owner_of_name(int folder, const char* name, archive_entry* entry) {
  const auto uid = static_cast<uid_t>(archive_entry_uid(entry));
  const auto gid = static_cast<gid_t>(archive_entry_gid(entry));
  return fchownat(folder, name, uid, gid, AT_SYMLINK_NOFOLLOW) == 0 &&
         utimensat(folder, name, times_of(entry).data(), AT_SYMLINK_NOFOLLOW) == 0;
}

// Sets the entry's file capabilities and `user.*` attributes. All other attributes, and
// `user.overlay.*`, are skipped, because they could control overlayfs or the host's security
// modules.
bool set_attributes(int file, archive_entry* entry) {
  const char* name = nullptr;
  const void* value = nullptr;
  std::size_t size = 0;
  archive_entry_xattr_reset(entry);
  while (archive_entry_xattr_next(entry, &name, &value, &size) == ARCHIVE_OK) {
    const std::string_view key = name == nullptr ? "" : name;
    // Errors are ignored for `user.*` attributes. File systems have different limits for them, and
    // an image runs without them.
    if (key.starts_with("user.") && !key.starts_with("user.overlay."))
      fsetxattr(file, name, value, size, 0);
    if (key != kCapabilities) continue;
    if (fsetxattr(file, kCapabilities, value, size, 0) != 0 && errno != ENOTSUP) return false;
  }
  return true;
}

Result<void> write_content(int file, archive* reader, DiskSpace& space) {
  for (;;) {
    const void* data = nullptr;
    std::size_t size = 0;
    la_int64_t offset = 0;
    const int read = archive_read_data_block(reader, &data, &size, &offset);
    if (read == ARCHIVE_EOF) return {};
    if (read < ARCHIVE_WARN) return refuse_archive(reader);
    TRY(space.reserve(size));
    const auto* next = static_cast<const char*>(data);
    while (size > 0) {
      const ssize_t written = pwrite(file, next, size, offset);
      if (written < 0) return refuse_system();
      next += written;
      offset += written;
      size -= static_cast<std::size_t>(written);
    }
  }
}

Result<void> make_file(int folder, const char* name, archive* reader, archive_entry* entry,
                       DiskSpace& space) {
  constexpr int kNew = O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC;
  const Descriptor file(openat(folder, name, kNew, 0600));
  if (file.get() < 0) return refuse_system();
  TRY(write_content(file.get(), reader, space));
  const bool done = ftruncate(file.get(), archive_entry_size(entry)) == 0 &&
                    set_owner(file.get(), entry) &&
                    futimens(file.get(), times_of(entry).data()) == 0;
  if (!done) return refuse_system();
  if (set_attributes(file.get(), entry)) return {};
  return errno == EPERM ? refuse("the file has capabilities, so the agent needs CAP_SETFCAP")
                        : refuse_system();
}

}  // namespace

Result<void> LayerWriter::open_parent(const std::string& path) {
  if (parent_.get() >= 0 && parent_path_ == path) return {};
  parent_path_ = path;
  parent_ = open_folder_of_layer(root_, path);
  if (parent_.get() >= 0) return {};
  // Walk the path from the root, because any of its folders may be missing.
  Descriptor above = open_folder_of_layer(root_, "");
  for (std::size_t end = 0; end < path.size(); ++end) {
    const std::size_t begin = end;
    end = std::min(path.find('/', begin), path.size());
    const std::string name = path.substr(begin, end - begin);
    const bool hidden = Found(above.get(), name).is_whiteout();
    if (hidden) unlinkat(above.get(), name.c_str(), 0);
    const bool created = mkdirat(above.get(), name.c_str(), 0755) == 0;
    Descriptor next = open_folder_of_layer(root_, path.substr(0, end));
    if (next.get() < 0 || (created && hidden && !make_opaque(next.get()))) return refuse_system();
    above = std::move(next);
  }
  parent_ = std::move(above);
  return {};
}

Result<LayerWriter::Place> LayerWriter::place_of(std::string_view path) {
  if (path.size() > kPathMax) return refuse("path longer than 4096 bytes");
  std::string parent;
  std::string name;
  while (!path.empty()) {
    const std::size_t end = std::min(path.find('/'), path.size());
    const std::string_view part = path.substr(0, end);
    path.remove_prefix(std::min(end + 1, path.size()));
    if (part.empty() || part == ".") continue;
    if (part == "..") return refuse("the path contains '..'");
    if (!name.empty()) parent.append(parent.empty() ? "" : "/").append(name);
    name = part;
  }
  TRY(open_parent(parent));
  return Place{parent_.get(), name};
}

void LayerWriter::remove(const Place& place) {
  if (unlinkat(place.folder, place.name.c_str(), 0) == 0 || errno == ENOENT) return;
  remove_tree("/proc/self/fd/" + std::to_string(place.folder) + "/" + place.name);
}

// Applies a whiteout, which hides `name` in the lower layers. An entry with that name in this layer
// stays visible.
Result<void> LayerWriter::write_whiteout(const Place& place, const std::string& name) const {
  if (name.empty() || name == "." || name == "..")
    return refuse("the whiteout entry does not name a file");
  const Found found(place.folder, name);
  bool done = found.exists;
  if (found.is_folder()) {
    const Descriptor folder(openat(place.folder, name.c_str(), O_RDONLY | O_NOFOLLOW | O_CLOEXEC));
    done = make_opaque(folder.get());
  } else if (!found.exists) {
    done = mknodat(place.folder, name.c_str(), S_IFCHR, makedev(0, 0)) == 0;
  }
  return done ? Result<void>() : refuse_system();
}

Result<void> LayerWriter::make_folder(const Place& place, archive_entry* entry) {
  Descriptor folder;
  if (place.name.empty()) {
    folder = open_folder_of_layer(root_, "");
  } else {
    const Found found(place.folder, place.name);
    if (found.exists && !found.is_folder()) remove(place);
    if (!found.is_folder() && mkdirat(place.folder, place.name.c_str(), 0755) != 0) {
      return refuse_system();
    }
    constexpr int kFolder = O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC;
    folder = Descriptor(openat(place.folder, place.name.c_str(), kFolder));
    if (found.is_whiteout() && !make_opaque(folder.get())) return refuse_system();
  }
  if (!set_owner(folder.get(), entry) || !set_attributes(folder.get(), entry))
    return refuse_system();
  std::string path = parent_path_ + "/" + place.name;
  TRY(count_path_bytes(path));
  folders_.emplace_back(std::move(path), times_of(entry)[0]);
  return {};
}

Result<void> LayerWriter::skip(std::string path) {
  TRY(count_path_bytes(path));
  skipped_.insert(std::move(path));
  return {};
}

Result<void> LayerWriter::count_path_bytes(const std::string& path) {
  path_bytes_ += path.size();
  return path_bytes_ <= kNamesMax ? Result<void>() : refuse("too many folders and devices");
}

Result<void> LayerWriter::make_link(const Place& place, const std::string& target) {
  // Duplicate the descriptor, because the call of place_of() below may close the original.
  const int folder = dup(place.folder);
  const Descriptor owner(folder);
  const std::string parent = parent_path_;
  const auto original = place_of(target);
  TRY(original);
  // The entry is a hard link to itself.
  if (parent_path_ == parent && original->name == place.name) return {};
  if (Found(original->folder, original->name).is_folder()) return refuse("link to a folder");
  remove({folder, place.name});
  if (!Found(original->folder, original->name).exists &&
      skipped_.contains(parent_path_ + "/" + original->name)) {
    return skip(parent + "/" + place.name);
  }
  const bool linked =
      linkat(original->folder, original->name.c_str(), folder, place.name.c_str(), 0) == 0;
  return linked ? Result<void>() : refuse_system();
}

Result<void> LayerWriter::make(const Place& place, archive* reader, archive_entry* entry) {
  const char* const name = place.name.c_str();
  const auto type = archive_entry_filetype(entry);
  if (type == AE_IFDIR) return make_folder(place, entry);
  if (place.name.empty()) return refuse("the root is not a folder");
  if (const char* const target = archive_entry_hardlink(entry)) return make_link(place, target);
  if (type != AE_IFREG && type != AE_IFLNK && type != AE_IFIFO) {
    return skip(parent_path_ + "/" + place.name);
  }
  remove(place);
  if (type == AE_IFREG) return make_file(place.folder, name, reader, entry, space_);
  const char* const target = type == AE_IFLNK ? archive_entry_symlink(entry) : "";
  if (target == nullptr) return refuse("link without a target");
  const bool created = type == AE_IFLNK
                           ? symlinkat(target, place.folder, name) == 0
                           : mkfifoat(place.folder, name, archive_entry_perm(entry) & 0777U) == 0;
  return created && set_owner_of_name(place.folder, name, entry) ? Result<void>() : refuse_system();
}

Result<void> LayerWriter::add(archive* reader, archive_entry* entry) {
  constexpr std::size_t kBlock = 4096;  // The disk space that even an empty file may take.
  const char* const path = archive_entry_pathname(entry);
  if (path == nullptr) return refuse("a file has no valid name");
  TRY(space_.reserve(kBlock));
  auto place = place_of(path);
  if (!place) return refuse(std::string(path) + ": " + place.error().message);
  Result<void> done;
  if (place->name == kOpaque) {
    if (!make_opaque(place->folder)) done = refuse_system();
  } else if (place->name.starts_with(kAufsPrefix)) {
    return {};
  } else if (place->name.starts_with(kWhiteoutPrefix)) {
    done = write_whiteout(*place, place->name.substr(kWhiteoutPrefix.size()));
  } else {
    done = make(*place, reader, entry);
  }
  return done ? done : refuse(std::string(path) + ": " + done.error().message);
}

// The folders' times are set last, because writing files into a folder changes its time.
Result<void> LayerWriter::finish() {
  for (const auto& [path, time] : folders_) {
    const Descriptor folder = open_folder_of_layer(root_, path);
    const std::array<timespec, 2> both{time, time};
    if (folder.get() >= 0 && futimens(folder.get(), both.data()) != 0) return refuse_system();
  }
  return {};
}

}  // namespace meseta
