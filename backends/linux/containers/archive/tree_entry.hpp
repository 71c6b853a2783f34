// A TreeEntry is a file, a folder, a link or a pipe of a volume, without its data.
#pragma once

#include <sys/stat.h>

#include <cstddef>
#include <cstdint>
#include <ctime>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta {

// The maximum depth of folders. It is limited because each level keeps a descriptor open.
inline constexpr std::size_t kTreeDepthMax = 2'048;
inline constexpr std::uint64_t kTreeBlockBytes = 4'096;
// An import may have one entry per kBytesPerEntry bytes of the volume's size, plus
// kExtraEntries entries.
inline constexpr std::uint64_t kBytesPerEntry = 1'024;
inline constexpr std::uint64_t kExtraEntries = 1'000;
inline constexpr const char* kAccessListName = "system.posix_acl_access";
inline constexpr const char* kDefaultListName = "system.posix_acl_default";
// The name of the folder that fsck(8) needs in the top folder of a file system.
inline constexpr const char* kLostAndFoundName = "lost+found";

struct TreeEntry {
  // A relative path such as `a/b`, without `.` and `..`. It is empty for the top folder.
  std::string path;
  mode_t mode = 0;  // The file type and the permission bits, as in st_mode.
  uid_t uid = 0;
  gid_t gid = 0;
  std::uint64_t size = 0;  // The size of a regular file, including its holes.
  timespec modified{};
  timespec accessed{};
  bool is_hard_link = false;
  // For a symbolic link, the link's target. For a hard link, the path of an earlier entry.
  std::string target = {};
  // The extended attributes (xattr(7)) by name, including the ACLs.
  std::map<std::string, std::string> attributes = {};

  [[nodiscard]] bool is_folder() const { return !is_hard_link && S_ISDIR(mode); }
};

// Splits `path` at its slashes. Empty names and `.` are left out.
[[nodiscard]] std::vector<std::string> names_of_path(std::string_view path);

// Returns `path` relative to `folder`, or nothing if it is neither that folder nor below it.
[[nodiscard]] std::optional<std::string> path_below(std::string_view path, std::string_view folder);

// Returns how much more disk space a file takes when `size` bytes are written at `offset`, given
// that its data so far end at `end`. The holes of a sparse file take no space.
[[nodiscard]] std::uint64_t bytes_added_to_file(std::uint64_t end, std::uint64_t offset,
                                                std::uint64_t size);

[[nodiscard]] bool is_access_list(std::string_view attribute);
// Returns true if the owner of a file can set this extended attribute without privileges.
[[nodiscard]] bool is_unprivileged_attribute(std::string_view attribute);

// These two functions return an error that names the entry at `path`, as one printable line.
[[nodiscard]] std::unexpected<Refusal> refuse_at(std::string_view path, std::string_view why);
[[nodiscard]] std::unexpected<Refusal> refuse_by_errno(std::string_view path, const char* action);

}  // namespace meseta
