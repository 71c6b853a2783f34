#include "backends/linux/containers/archive/entry_rules.hpp"

#include <unistd.h>

namespace meseta {

namespace {

constexpr mode_t kSetIdBits = S_ISUID | S_ISGID;

// Returns true if `path` is the marker `.meseta-adopt` or lies below it. If the marker were
// unpacked, the agent would mistake the data for the data of another volume.
bool is_adopt_marker(std::string_view path) {
  return path.substr(0, path.find('/')) == ".meseta-adopt";
}

bool is_device(const TreeEntry& entry) { return S_ISCHR(entry.mode) || S_ISBLK(entry.mode); }

// Returns true if `entry` fits the layout NAME/data/... of a volume with folders. NAME/draft and
// NAME/copy exist while the files of an image are being copied (init/folder_copy.hpp).
bool matches_folder_layout(const TreeEntry& entry) {
  const std::vector<std::string> names = names_of_path(entry.path);
  if (names.size() <= 2 && !entry.is_folder()) return false;
  if (!names.empty() && names[0].starts_with('.')) return false;
  return names.size() < 2 || names[1] == "data" || names[1] == "draft" || names[1] == "copy";
}

// Containers without Docker lock a folder by the file NAME/lock (init/named_volumes.cpp). The file
// holds no data, but it is in the archive when a user packs an old copy with tar.
bool is_lock_of_folder(const TreeEntry& entry) {
  const std::vector<std::string> names = names_of_path(entry.path);
  return names.size() == 2 && names[1] == "lock" && S_ISREG(entry.mode);
}

// Returns true if the extended attribute is in a namespace that Linux supports. Other attributes,
// such as `com.apple.quarantine`, cannot be stored and have no meaning on Linux.
bool is_linux_attribute(std::string_view attribute) {
  const std::string_view space = attribute.substr(0, attribute.find('.'));
  return space == "user" || space == "system" || space == "security" || space == "trusted";
}

}  // namespace

bool is_allowed_in_layout(const TreeEntry& entry) {
  return matches_folder_layout(entry) || is_lock_of_folder(entry);
}

bool EntryRules::sanitize(TreeEntry& entry) const {
  if (S_ISSOCK(entry.mode) || is_device(entry) || is_adopt_marker(entry.path)) return false;
  if (is_move) return true;
  if (!entry.is_folder()) entry.mode &= ~kSetIdBits;
  std::erase_if(entry.attributes,
                [](const auto& one) { return !is_unprivileged_attribute(one.first); });
  return !has_folders || matches_folder_layout(entry);
}

Result<bool> EntryRules::check(TreeEntry& entry) const {
  if (S_ISSOCK(entry.mode) || is_adopt_marker(entry.path)) return false;
  if (is_device(entry)) return refuse_at(entry.path, "a device file is not allowed");
  if (entry.path.empty() && !entry.is_folder()) return refuse_at(entry.path, "expected a folder");
  if (is_move) return true;
  if (has_folders && is_lock_of_folder(entry)) return false;
  if (has_folders && !matches_folder_layout(entry)) {
    return refuse_at(entry.path,
                     "the volume is divided into data folders; expected only NAME/data/..., where "
                     "NAME and data are folders and NAME does not begin with a dot");
  }
  if (is_agent_owned(entry.path)) {
    entry.mode = S_IFDIR | 0755;
    entry.uid = geteuid();
    entry.gid = getegid();
    entry.attributes.clear();
  }
  if (!entry.is_folder() && (entry.mode & kSetIdBits) != 0)
    return refuse_at(entry.path, "a setuid or setgid file is not allowed");
  std::erase_if(entry.attributes, [](const auto& one) { return !is_linux_attribute(one.first); });
  for (const auto& [name, value] : entry.attributes) {
    if (!is_unprivileged_attribute(name))
      return refuse_at(entry.path, "the attribute " + name + " is not allowed");
  }
  return true;
}

bool EntryRules::is_agent_owned(std::string_view path) const {
  return !is_move && has_folders && path.find('/') == std::string_view::npos;
}

}  // namespace meseta
