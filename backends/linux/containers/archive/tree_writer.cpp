#include "backends/linux/containers/archive/tree_writer.hpp"

#include <sys/xattr.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <utility>

#include "backends/linux/containers/archive/file_attributes.hpp"
#include "backends/linux/io/os/open_within.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

// Writeback is started each time a file has grown by this many bytes, so that little is left for
// the final sync.
constexpr std::uint64_t kWriteBehindBytes = 8U << 20U;

bool runs_as_root() {
  static const bool kIsRoot = geteuid() == 0;
  return kIsRoot;
}

std::uint64_t bytes_on_disk(const struct stat& about) {
  return static_cast<std::uint64_t>(about.st_blocks) * 512;
}

// Returns true if a failure to set `attribute` is ignored. SELinux labels are decided by this
// machine's policy, and only root can set privileged attributes.
bool is_optional_attribute(const std::string& attribute) {
  return attribute == "security.selinux" ||
         (!runs_as_root() && !is_unprivileged_attribute(attribute));
}

bool set_attributes(int file, const TreeEntry& entry, bool access_lists) {
  return std::ranges::all_of(entry.attributes, [&](const auto& one) {
    const auto& [name, value] = one;
    return is_access_list(name) != access_lists ||
           fsetxattr(file, name.c_str(), value.data(), value.size(), 0) == 0 ||
           is_optional_attribute(name);
  });
}

// Sets the owner, attributes, mode, ACLs and times of `file`. The order matters: changing the owner
// clears setuid bits and capabilities, and changing the mode changes the ACL. Returns a description
// of the step that failed, or null on success.
const char* set_metadata(int file, const TreeEntry& entry) {
  if (runs_as_root() && fchown(file, entry.uid, entry.gid) != 0) return "set its owner";
  if (!set_attributes(file, entry, false)) return "set its attributes";
  if (fchmod(file, entry.mode & 07777U) != 0) return "set its mode";
  if (!set_attributes(file, entry, true)) return "set its ACL";
  const std::array<timespec, 2> times{entry.accessed, entry.modified};
  return futimens(file, times.data()) == 0 ? nullptr : "set its times";
}

}  // namespace

Result<void> TreeWriter::begin(int top) { return enter(top, ".", false); }

Result<void> TreeWriter::add(TreeEntry entry, const ReadData& read) {
  path_ = entry.path;
  std::vector<std::string> names = names_of_path(entry.path);
  if (entry.is_folder()) {
    TRY(change_folder(names, true));
    return add_folder(std::move(entry));
  }
  const std::string name = std::move(names.back());
  names.pop_back();
  TRY(change_folder(names, false));
  TRY(add_usage(0, 1));
  if (entry.is_hard_link) return add_hard_link(name.c_str(), entry, read);
  if (S_ISREG(entry.mode)) return add_file(name.c_str(), entry, read);
  if (S_ISLNK(entry.mode)) return add_symbolic_link(name.c_str(), entry);
  if (S_ISFIFO(entry.mode)) return add_pipe(name.c_str(), entry);
  return refuse_at(path_, "expected a file, a folder, a link or a pipe");
}

Result<void> TreeWriter::skip(const TreeEntry& entry, const ReadData& read) {
  path_ = entry.path;
  TRY(add_usage(0, 1));
  return read([&](std::uint64_t, std::string_view part) { return add_usage(part.size(), 0); });
}

Result<void> TreeWriter::finish() {
  const Descriptor top(dup(levels_.front().folder.get()));
  while (!levels_.empty()) TRY(leave());
  if (syncfs(top.get()) != 0) return refuse_by_errno("", "write it to the disk");
  return {};
}

Result<void> TreeWriter::change_folder(const std::vector<std::string>& names, bool replaces_last) {
  std::size_t same = 0;
  while (same < names.size() && same + 1 < levels_.size() && levels_[same + 1].name == names[same])
    ++same;
  while (levels_.size() > same + 1) TRY(leave());
  for (; same < names.size(); ++same) {
    const char* const name = names[same].c_str();
    const bool is_entry = replaces_last && same + 1 == names.size();
    struct stat about {};
    bool is_new = mkdirat(current_folder(), name, 0700) == 0;
    if (!is_new &&
        (errno != EEXIST || fstatat(current_folder(), name, &about, AT_SYMLINK_NOFOLLOW) != 0))
      return refuse_by_errno(path_, "create a folder");
    if (!is_new && !S_ISDIR(about.st_mode)) {
      if (!is_entry) return refuse_at(path_, "its path leads through a link or a file");
      is_new =
          unlinkat(current_folder(), name, 0) == 0 && mkdirat(current_folder(), name, 0700) == 0;
      if (!is_new) return refuse_by_errno(path_, "create a folder");
    }
    if (!is_new && !runs_as_root()) fchmodat(current_folder(), name, about.st_mode | S_IRWXU, 0);
    TRY(enter(current_folder(), names[same], is_new));
    if (!is_new) levels_.back().wanted.mode = about.st_mode;
    if (is_new && !is_entry) TRY(add_usage(0, 1));
  }
  return {};
}

Result<void> TreeWriter::enter(int above, const std::string& name, bool is_new) {
  Level level{
      .name = name,
      .folder = open_within(above, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW, kInMountWithoutLinks),
      .wanted = {.mode = S_IFDIR | 0755,
                 .uid = geteuid(),
                 .gid = getegid(),
                 .modified = {0, UTIME_OMIT},
                 .accessed = {0, UTIME_OMIT}}};
  const int folder = level.folder.get();
  if (folder < 0) return refuse_by_errno(path_, "open a folder");
  if (!is_new) {
    struct stat about {};
    const auto attributes = attributes_of(folder);
    if (!attributes || fstat(folder, &about) != 0) return refuse_by_errno(path_, "read a folder");
    level.wanted = {.mode = about.st_mode,
                    .uid = about.st_uid,
                    .gid = about.st_gid,
                    .modified = about.st_mtim,
                    .accessed = about.st_atim};
    level.bytes = bytes_on_disk(about);
    if (const auto list = attributes->find(kDefaultListName); list != attributes->end()) {
      level.wanted.attributes.insert(*list);
      if (fremovexattr(folder, kDefaultListName) != 0) return refuse_by_errno(path_, "set an ACL");
    }
  }
  levels_.push_back(std::move(level));
  return {};
}

Result<void> TreeWriter::leave() {
  const Level& level = levels_.back();
  if (const char* const failed = set_metadata(current_folder(), level.wanted)) {
    const int error = errno;
    const std::string path = current_path();
    errno = error;
    return refuse_by_errno(path, failed);
  }
  struct stat about {};
  if (bytes_max_ > 0 && fstat(current_folder(), &about) == 0 && bytes_on_disk(about) > level.bytes)
    TRY(add_usage(bytes_on_disk(about) - level.bytes, 0));
  levels_.pop_back();
  return {};
}

Result<void> TreeWriter::add_folder(TreeEntry entry) {
  TRY(add_usage(0, 1));
  const auto earlier = attributes_of(current_folder());
  if (!earlier) return refuse_by_errno(path_, "read its attributes");
  for (const auto& [name, value] : *earlier) {
    if (is_unprivileged_attribute(name) && fremovexattr(current_folder(), name.c_str()) != 0)
      return refuse_by_errno(path_, "set its attributes");
  }
  if (!set_attributes(current_folder(), entry, false))
    return refuse_by_errno(path_, "set its attributes");
  std::erase_if(entry.attributes, [](const auto& one) { return !is_access_list(one.first); });
  std::string().swap(entry.path);
  levels_.back().wanted = std::move(entry);
  return {};
}

Result<void> TreeWriter::add_file(const char* name, const TreeEntry& entry, const ReadData& read) {
  Descriptor file;
  const auto create = [&] {
    file = open_within(current_folder(), name, O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW,
                       kInMountWithoutLinks);
    return file.get() >= 0;
  };
  if (!create_or_replace(name, create)) return refuse_by_errno(path_, "create the file");
  const std::uint64_t before = bytes_;
  TRY(fill(file.get(), entry, read));
  if (const char* const failed = set_metadata(file.get(), entry))
    return refuse_by_errno(path_, failed);
  if (::close(file.release()) != 0) return refuse_by_errno(path_, "write it");
  return entry.attributes.empty() ? Result<void>() : count_blocks_of(name, bytes_ - before);
}

Result<void> TreeWriter::add_hard_link(const char* name, const TreeEntry& entry,
                                       const ReadData& read) {
  // An entry is a hard link to itself if the same file was given to tar twice.
  if (entry.target == entry.path) return skip(entry, read);
  const std::vector<std::string> names = names_of_path(entry.target);
  Descriptor above(dup(levels_.front().folder.get()));
  for (std::size_t i = 0; i + 1 < names.size() && above.get() >= 0; ++i)
    above =
        open_within(above.get(), names[i], O_PATH | O_DIRECTORY | O_NOFOLLOW, kInMountWithoutLinks);
  const char* const first = names.empty() ? "." : names.back().c_str();
  struct stat about {};
  if (fstatat(above.get(), first, &about, AT_SYMLINK_NOFOLLOW) != 0 || S_ISDIR(about.st_mode)) {
    return refuse_at(
        path_, "hard link to '" + entry.target + "', which is not an earlier file in the archive");
  }
  if (!create_or_replace(
          name, [&] { return linkat(above.get(), first, current_folder(), name, 0) == 0; }))
    return refuse_by_errno(path_, "create the hard link");
  if (entry.size == 0 || !S_ISREG(about.st_mode)) return {};
  // In a cpio archive, the data of a file with several hard links are stored with the last link.
  if (!runs_as_root()) fchmodat(current_folder(), name, S_IRUSR | S_IWUSR, 0);
  const Descriptor file =
      open_within(current_folder(), name, O_WRONLY | O_TRUNC | O_NOFOLLOW, kInMountWithoutLinks);
  if (file.get() < 0) return refuse_by_errno(path_, "write it");
  TRY(fill(file.get(), entry, read));
  const char* const failed = set_metadata(file.get(), entry);
  return failed == nullptr ? Result<void>() : refuse_by_errno(path_, failed);
}

Result<void> TreeWriter::add_symbolic_link(const char* name, const TreeEntry& entry) {
  if (!create_or_replace(
          name, [&] { return symlinkat(entry.target.c_str(), current_folder(), name) == 0; }))
    return refuse_by_errno(path_, "create the link");
  if (runs_as_root() &&
      fchownat(current_folder(), name, entry.uid, entry.gid, AT_SYMLINK_NOFOLLOW) != 0)
    return refuse_by_errno(path_, "set its owner");
  for (const auto& [key, value] : entry.attributes) {
    // Linux supports neither `user.*` attributes nor ACLs on a symbolic link.
    if (is_unprivileged_attribute(key)) continue;
    if ((fchdir(current_folder()) != 0 ||
         lsetxattr(name, key.c_str(), value.data(), value.size(), 0) != 0) &&
        !is_optional_attribute(key))
      return refuse_by_errno(path_, "set its attributes");
  }
  const std::array<timespec, 2> times{entry.accessed, entry.modified};
  if (utimensat(current_folder(), name, times.data(), AT_SYMLINK_NOFOLLOW) != 0)
    return refuse_by_errno(path_, "set its times");
  return count_blocks_of(name, 0);
}

Result<void> TreeWriter::add_pipe(const char* name, const TreeEntry& entry) {
  if (!create_or_replace(name, [&] { return mkfifoat(current_folder(), name, 0600) == 0; }))
    return refuse_by_errno(path_, "create the pipe");
  const Descriptor pipe =
      open_within(current_folder(), name, O_RDONLY | O_NONBLOCK | O_NOFOLLOW, kInMountWithoutLinks);
  const char* const failed = pipe.get() < 0 ? "open it" : set_metadata(pipe.get(), entry);
  return failed == nullptr ? count_blocks_of(name, 0) : refuse_by_errno(path_, failed);
}

Result<void> TreeWriter::fill(int file, const TreeEntry& entry, const ReadData& read) {
  std::uint64_t end = 0;
  std::uint64_t flushed = 0;
  const auto take = [&](std::uint64_t offset, std::string_view part) -> Result<void> {
    if (offset < end || offset + part.size() > entry.size)
      return refuse_at(path_, "the archive is damaged: the sparse file map is invalid");
    TRY(add_usage(bytes_added_to_file(end, offset, part.size()), 0));
    for (end = offset; !part.empty();) {
      const ssize_t size = pwrite(file, part.data(), part.size(), static_cast<off_t>(end));
      if (size < 0) return refuse_by_errno(path_, "write it");
      end += static_cast<std::uint64_t>(size);
      part.remove_prefix(static_cast<std::size_t>(size));
    }
    if (const std::uint64_t whole = end - end % kWriteBehindBytes; whole > flushed) {
      sync_file_range(file, static_cast<off_t>(flushed), static_cast<off_t>(whole - flushed),
                      SYNC_FILE_RANGE_WRITE);
      flushed = whole;
    }
    return {};
  };
  TRY(read(take));
  if (end < entry.size && ftruncate(file, static_cast<off_t>(entry.size)) != 0)
    return refuse_by_errno(path_, "set its size");
  return {};
}

bool TreeWriter::create_or_replace(const char* name, const std::function<bool()>& create) const {
  if (create()) return true;
  if (errno != EEXIST) return false;
  return (unlinkat(current_folder(), name, 0) == 0 ||
          unlinkat(current_folder(), name, AT_REMOVEDIR) == 0) &&
         create();
}

Result<void> TreeWriter::add_usage(std::uint64_t bytes, std::uint64_t entries) {
  bytes_ += bytes;
  entries_ += entries;
  if (bytes_max_ == 0) return {};
  if (bytes_ > bytes_max_) {
    return refuse_at(
        path_, "the archive needs more than the volume's " + std::to_string(bytes_max_) + " bytes");
  }
  const std::uint64_t entries_max = bytes_max_ / kBytesPerEntry + kExtraEntries;
  if (entries_ <= entries_max) return {};
  return refuse_at(path_, "the archive has more than " + std::to_string(entries_max) +
                              " entries, the limit for a volume of this size");
}

// Counts the disk space that the entry `name` takes beyond the `counted` bytes. It has to be
// measured, because the file system decides whether attributes and long link targets take blocks.
Result<void> TreeWriter::count_blocks_of(const char* name, std::uint64_t counted) {
  struct stat about {};
  if (bytes_max_ == 0 || fstatat(current_folder(), name, &about, AT_SYMLINK_NOFOLLOW) != 0)
    return {};
  return add_usage(std::max(bytes_on_disk(about), counted) - counted, 0);
}

std::string TreeWriter::current_path() const {
  std::string path;
  for (std::size_t i = 1; i < levels_.size(); ++i) path += (i > 1 ? "/" : "") + levels_[i].name;
  return path;
}

}  // namespace meseta
