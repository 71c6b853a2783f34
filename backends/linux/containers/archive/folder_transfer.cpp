#include "backends/linux/containers/archive/folder_transfer.hpp"

#include <fcntl.h>
#include <sys/file.h>

#include <cerrno>

#include "backends/linux/containers/archive/confinement.hpp"
#include "backends/linux/containers/archive/tar_reader.hpp"
#include "backends/linux/containers/archive/tar_writer.hpp"
#include "backends/linux/containers/archive/tree_digest.hpp"
#include "backends/linux/containers/archive/tree_reader.hpp"
#include "backends/linux/containers/archive/tree_writer.hpp"
#include "backends/linux/io/os/folder_tree.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

Result<void> make_empty(int top) {
  struct statx about {};
  if (statx(top, "", AT_EMPTY_PATH, STATX_MODE, &about) != 0) return refuse_by_errno("", "read it");
  if ((about.stx_mode & S_IRWXU) != S_IRWXU) fchmod(top, about.stx_mode | S_IRWXU);
  if (fchdir(top) != 0) return refuse_by_errno("", "enter it");
  const bool is_disk = (about.stx_attributes & STATX_ATTR_MOUNT_ROOT) != 0;
  Result<void> emptied;
  const auto remove = [&](const std::string& path) {
    errno = remove_tree(path);
    if (errno != 0) emptied = refuse_by_errno(path, "remove it");
  };
  for_each_entry(".", [&](const std::string& path) {
    struct stat found {};
    const bool is_kept = is_disk && path.substr(2) == kLostAndFoundName &&
                         lstat(path.c_str(), &found) == 0 && S_ISDIR(found.st_mode);
    is_kept ? for_each_entry(path, remove) : remove(path);
  });
  return emptied;
}

Result<void> add_data_to(TreeDigest& digest, const FileData& data) {
  return data.read([&](std::uint64_t offset, std::string_view part) {
    digest.add(offset, part);
    return Result<void>();
  });
}

Result<void> verify(int top, const EntryRules& rules, const std::string& seal) {
  TreeDigest digest;
  const auto found = [&](const TreeEntry& entry, const FileData& data) {
    digest.add(entry);
    return add_data_to(digest, data);
  };
  TRY(read_tree(top, {.rules = rules, .from_disk = true, .on_entry = found}));
  if (digest.matches(seal, geteuid() == 0)) return {};
  return refuse("verification failed: the data on the disk differs from what the sender read");
}

// Copies the folders of the volume `kept` except `replaced`, as exactly as a move does.
Result<void> copy_other_folders(const Descriptor kept, const std::string& replaced, int top) {
  TreeWriter writer(0);
  TRY(writer.begin(top));
  const auto found = [&](const TreeEntry& entry, const FileData& data) {
    return path_below(entry.path, replaced) ? Result<void>() : writer.add(entry, data.read);
  };
  TRY(read_tree(kept.get(), {.rules = {.is_move = true}, .on_entry = found}));
  return writer.finish();
}

// Changes the path of `entry` from its path in the archive to its path in the volume. Returns false
// if the entry is outside of the folder `from`.
Result<bool> relocate(TreeEntry& entry, const std::string& from, const std::string& into) {
  const auto in_volume = [&](const std::string& path) -> std::optional<std::string> {
    auto inner = path_below(path, from);
    if (!inner || into.empty()) return inner;
    return into + "/data" + (inner->empty() ? "" : "/") + *inner;
  };
  const auto path = in_volume(entry.path);
  if (!path) return false;
  if (entry.is_hard_link) {
    const auto target = in_volume(entry.target);
    if (!target) return refuse_at(entry.path, "hard link to a file outside of '" + from + "'");
    entry.target = *target;
  }
  entry.path = *path;
  return true;
}

}  // namespace

Result<void> FolderTransfer::pack() const {
  Descriptor top(open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (top.get() < 0) return refuse_by_errno(folder, "open it");
  if (is_live) top = without_devices(std::move(top));
  confine_to(top.get(), rules.is_move);
  TarWriter writer(!rules.is_move);
  TreeDigest digest;
  const auto found = [&](const TreeEntry& entry, const FileData& data) -> Result<void> {
    TRY(writer.begin(entry, data));
    if (rules.is_move) digest.add(entry);
    return data.read([&](std::uint64_t offset, std::string_view part) {
      if (rules.is_move) digest.add(offset, part);
      return writer.write(part);
    });
  };
  TRY(read_tree(top.get(), {.rules = rules, .is_live = is_live, .on_entry = found}));
  return writer.finish(rules.is_move ? digest.seal() : "");
}

Result<void> FolderTransfer::unpack() const {
  const Descriptor top(open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (top.get() < 0) return refuse_by_errno(folder, "open it");
  if (flock(top.get(), LOCK_EX) != 0) return refuse_by_errno(folder, "lock it");
  TRY(make_empty(top.get()));
  TarReader reader(rules.is_move, rules.is_move ? KnownNames() : KnownNames::of_this_machine());
  if (!rules.is_move) limit_memory();
  if (!kept_folder.empty()) {
    Descriptor kept(open(kept_folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    if (kept.get() < 0) return refuse_by_errno(kept_folder, "open it");
    confine_to(top.get(), true);
    TRY(copy_other_folders(std::move(kept), into, top.get()));
  }
  confine_to(top.get(), rules.is_move);
  TreeWriter writer(bytes_max);
  TRY(writer.begin(top.get()));
  const TreeWriter::ReadData read = [&](const FileData::Take& take) {
    return reader.read_data(take);
  };
  const auto add = [&](TreeEntry entry) -> Result<void> {
    const auto wanted = rules.check(entry);
    TRY(wanted);
    return *wanted ? writer.add(std::move(entry), read) : writer.skip(entry, read);
  };
  // Add the top folder explicitly, because the archive need not have an entry for it.
  if (rules.is_agent_owned(""))
    TRY(add({.mode = S_IFDIR, .modified = {0, UTIME_OMIT}, .accessed = {0, UTIME_OMIT}}));
  bool has_part = false;
  for (;;) {
    auto next = reader.next();
    TRY(next);
    if (!*next) break;
    TreeEntry entry = **std::move(next);
    const auto is_inside = relocate(entry, from, into);
    TRY(is_inside);
    has_part = has_part || *is_inside;
    TRY(*is_inside ? add(std::move(entry)) : writer.skip(entry, read));
  }
  const auto seal = reader.finish();
  TRY(seal);
  if (!has_part) return refuse_at(from, "the archive does not contain this folder");
  TRY(writer.finish());
  return rules.is_move ? verify(top.get(), rules, *seal) : Result<void>();
}

}  // namespace meseta
