#include "backends/linux/containers/archive/tree_reader.hpp"

#include <dirent.h>
#include <linux/limits.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <memory>
#include <span>
#include <tuple>

#include "backends/linux/containers/archive/file_attributes.hpp"
#include "backends/linux/io/os/open_within.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

using Status = struct statx;

constexpr std::size_t kFilesAtOnce = 256;

bool stat_entry(int folder, const char* name, Status& about) {
  return statx(folder, name, AT_SYMLINK_NOFOLLOW | AT_EMPTY_PATH | AT_NO_AUTOMOUNT,
               STATX_BASIC_STATS | STATX_BTIME, &about) == 0;
}

TreeEntry entry_of(const std::string& path, const Status& about) {
  return {.path = path,
          .mode = about.stx_mode,
          .uid = about.stx_uid,
          .gid = about.stx_gid,
          .size = S_ISREG(about.stx_mode) ? about.stx_size : 0,
          .modified = {about.stx_mtime.tv_sec, about.stx_mtime.tv_nsec},
          .accessed = {about.stx_atime.tv_sec, about.stx_atime.tv_nsec}};
}

// Opens `name` for reading. It uses O_NONBLOCK, because the file may have been replaced by a pipe.
Descriptor open_to_read(int folder, const char* name, int flags) {
  flags |= O_RDONLY | O_NONBLOCK | O_NOCTTY;
  Descriptor file = open_within(folder, name, flags | O_NOATIME | O_NOFOLLOW, kInMountWithoutLinks);
  if (file.get() >= 0 || errno != EPERM) return file;
  return open_within(folder, name, flags | O_NOFOLLOW, kInMountWithoutLinks);
}

// Drops the files from the page cache and starts reading ahead in all of them at once. Otherwise
// each small file would wait for the disk separately.
void prefetch_from_disk(int folder, std::span<const std::string> names) {
  for (const std::string& name : names) {
    const Descriptor file = open_to_read(folder, name.c_str(), 0);
    posix_fadvise(file.get(), 0, 0, POSIX_FADV_DONTNEED);
    posix_fadvise(file.get(), 0, 16 * kTreeBlockBytes, POSIX_FADV_WILLNEED);
  }
}

std::vector<FileData::Extent> extents_of(int file, const Status& about) {
  const std::uint64_t size = about.stx_size;
  if (size == 0) return {};
  if (size <= kTreeBlockBytes && about.stx_blocks > 0) return {{0, size}};
  std::vector<FileData::Extent> extents;
  for (std::uint64_t at = 0; at < size;) {
    const off_t data = lseek(file, static_cast<off_t>(at), SEEK_DATA);
    if (data < 0 && errno == ENXIO) break;
    const off_t hole = data < 0 ? -1 : lseek(file, data, SEEK_HOLE);
    const std::uint64_t begin =
        data < 0 ? at : static_cast<std::uint64_t>(data) / kTreeBlockBytes * kTreeBlockBytes;
    if (begin >= size) break;
    const std::uint64_t end = hole <= data ? size : static_cast<std::uint64_t>(hole);
    at = std::min(size, (end + kTreeBlockBytes - 1) / kTreeBlockBytes * kTreeBlockBytes);
    if (extents.empty() || extents.back().end < begin) extents.push_back({begin, at});
    extents.back().end = at;
  }
  return extents;
}

class TreeReader {
 public:
  explicit TreeReader(const TreeReadOptions& reading) : options_(reading) {}

  Result<void> read_folder(int above, const char* name, std::size_t depth) {
    Descriptor opened = open_to_read(above, name, O_DIRECTORY);
    if (opened.get() < 0 && errno == EACCES && path_ == kLostAndFoundName) return {};
    Status about{};
    if (opened.get() < 0 || !stat_entry(opened.get(), "", about)) return on_error("open it");
    TRY(emit_entry(entry_of(path_, about), attributes_of(opened.get()), about, {}));
    const int folder = opened.release();
    const std::unique_ptr<DIR, int (*)(DIR*)> list(fdopendir(folder), closedir);
    if (!list) return on_error("list it");
    std::vector<std::string> names;
    for (errno = 0; const dirent* const one = readdir(list.get()); errno = 0) {
      const std::string_view found = one->d_name;
      if (found != "." && found != "..") names.emplace_back(found);
    }
    if (errno != 0) return on_error("list it");
    if (depth == kTreeDepthMax && !names.empty())
      return refuse_at(path_, "more than " + std::to_string(kTreeDepthMax) + " levels of folders");
    std::ranges::sort(names);
    const std::size_t length = path_.size();
    for (std::size_t i = 0; i < names.size(); ++i) {
      if (options_.from_disk && i % kFilesAtOnce == 0)
        prefetch_from_disk(folder,
                           std::span(names).subspan(i, std::min(kFilesAtOnce, names.size() - i)));
      const std::string& one = names[i];
      path_.append(length == 0 ? "" : "/").append(one);
      TRY(read_entry(folder, one.c_str(), depth + 1));
      path_.resize(length);
    }
    return {};
  }

 private:
  // Identifies a file by its device, inode and creation time. The creation time is needed because
  // the inode of a deleted file can be reused.
  using Identity =
      std::tuple<std::uint32_t, std::uint32_t, std::uint64_t, std::int64_t, std::uint32_t>;
  struct FirstName {
    std::string path;
    std::uint32_t names_left = 0;
  };

  static Identity identity_of(const Status& about) {
    return {about.stx_dev_major, about.stx_dev_minor, about.stx_ino, about.stx_btime.tv_sec,
            about.stx_btime.tv_nsec};
  }

  Result<void> read_entry(int folder, const char* name, std::size_t depth) {
    Status about{};
    if (!stat_entry(folder, name, about)) return on_error("read it");
    TreeEntry entry = entry_of(path_, about);
    if (!options_.rules.sanitize(entry)) return {};
    if ((about.stx_attributes & STATX_ATTR_MOUNT_ROOT) != 0)
      return entry.is_folder() ? options_.on_entry(entry, {}) : Result<void>();
    if (entry.is_folder()) return read_folder(folder, name, depth);
    if (const auto first = linked_.find(identity_of(about)); first != linked_.end()) {
      entry.is_hard_link = true;
      entry.target = first->second.path;
      entry.size = 0;
      if (--first->second.names_left == 0) linked_.erase(first);
      return options_.on_entry(entry, {});
    }
    if (S_ISREG(entry.mode)) return read_file(folder, name);
    if (S_ISLNK(entry.mode)) {
      const ssize_t size = readlinkat(folder, name, buffer_.data(), PATH_MAX);
      if (size < 0) return errno == EINVAL ? on_changed() : on_error("read the link");
      entry.target.assign(buffer_.data(), static_cast<std::size_t>(size));
    }
    return emit_entry(std::move(entry), attributes_of(folder, name), about, {});
  }

  Result<void> read_file(int folder, const char* name) {
    const Descriptor file = open_to_read(folder, name, 0);
    Status about{};
    if (file.get() < 0 || !stat_entry(file.get(), "", about)) return on_error("open it");
    if (!S_ISREG(about.stx_mode)) return on_changed();
    FileData data{.extents = extents_of(file.get(), about)};
    data.read = [&](const FileData::Take& take) { return read_data(file.get(), data, take); };
    TRY(emit_entry(entry_of(path_, about), attributes_of(file.get()), about, data));
    Status after{};
    if (!stat_entry(file.get(), "", after)) return on_error("read it");
    const bool same = after.stx_size == about.stx_size &&
                      after.stx_mtime.tv_sec == about.stx_mtime.tv_sec &&
                      after.stx_mtime.tv_nsec == about.stx_mtime.tv_nsec;
    return same ? Result<void>() : on_changed();
  }

  Result<void> read_data(int file, const FileData& data, const FileData::Take& take) {
    for (const FileData::Extent& extent : data.extents) {
      for (std::uint64_t at = extent.begin; at < extent.end; at += buffer_.size()) {
        const std::size_t size = std::min<std::uint64_t>(buffer_.size(), extent.end - at);
        for (std::size_t filled = 0; filled < size;) {
          const ssize_t got =
              pread(file, buffer_.data() + filled, size - filled, static_cast<off_t>(at + filled));
          if (got < 0) return refuse_by_errno(path_, "read it");
          if (got == 0) {
            TRY(on_changed());
            std::memset(buffer_.data() + filled, 0, size - filled);
            break;
          }
          filled += static_cast<std::size_t>(got);
        }
        TRY(take(at, {buffer_.data(), size}));
      }
    }
    return {};
  }

  Result<void> emit_entry(TreeEntry entry,
                          std::optional<std::map<std::string, std::string>> attributes,
                          const Status& about, const FileData& data) {
    if (!attributes) TRY(on_error("read its attributes"));
    if (attributes) entry.attributes = *std::move(attributes);
    if (!options_.rules.sanitize(entry)) return {};
    if (!entry.is_folder() && about.stx_nlink > 1)
      linked_[identity_of(about)] = {path_, about.stx_nlink - 1};
    return options_.on_entry(entry, data);
  }

  [[nodiscard]] Result<void> on_changed() const {
    if (options_.is_live) return {};
    return refuse_at(path_, "it changed while it was being read");
  }

  // Handles the error in errno. The errors listed here mean that the entry has been removed or
  // replaced, so they count as a change of the tree.
  [[nodiscard]] Result<void> on_error(const char* action) const {
    if (errno == ENOENT || errno == ENOTDIR || errno == ELOOP || errno == ENXIO || errno == EXDEV)
      return on_changed();
    return refuse_by_errno(path_, action);
  }

  const TreeReadOptions& options_;
  std::string path_;
  std::map<Identity, FirstName> linked_;
  std::vector<char> buffer_ = std::vector<char>(32 * kTreeBlockBytes);
};

}  // namespace

Result<void> read_tree(int top, const TreeReadOptions& reading) {
  return TreeReader(reading).read_folder(top, ".", 0);
}

}  // namespace meseta
