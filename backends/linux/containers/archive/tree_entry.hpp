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

inline constexpr std::size_t kTreeDepthMax = 2'048;  // Each level keeps a descriptor open.
inline constexpr std::uint64_t kTreeBlockBytes = 4'096;
// An import may have one entry for each kBytesForAnEntry of its volume, and kEntriesBesides more.
inline constexpr std::uint64_t kBytesForAnEntry = 1'024;
inline constexpr std::uint64_t kEntriesBesides = 1'000;
inline constexpr const char* kAccessListName = "system.posix_acl_access";
inline constexpr const char* kDefaultListName = "system.posix_acl_default";
// In the top folder of a disk, where fsck(8) needs it.
inline constexpr const char* kLostAndFoundName = "lost+found";

struct TreeEntry {
  std::string path;  // Such as `a/b`, without `.` and `..`. Empty: the top folder.
  mode_t mode = 0;   // With the type.
  uid_t uid = 0;
  gid_t gid = 0;
  std::uint64_t size = 0;  // Of a regular file, with its holes.
  timespec modified{};
  timespec accessed{};
  bool is_hard_link = false;
  std::string target = {};  // Of a symbolic link; of a hard link, the path of an earlier entry.
  std::map<std::string, std::string> attributes = {};  // Of xattr(7), with the access lists.

  [[nodiscard]] bool is_folder() const { return !is_hard_link && S_ISDIR(mode); }
};

// The names between the slashes, but for empty ones and `.`.
[[nodiscard]] std::vector<std::string> names_of_path(std::string_view path);

// Returns `path` relative to `folder`, or nothing if it is neither that folder nor below it.
[[nodiscard]] std::optional<std::string> path_below(std::string_view path, std::string_view folder);

// Returns the bytes of disk that a file gains by `size` bytes at `offset`, if its data have ended
// at `end` so far. The holes of a sparse file take none.
[[nodiscard]] std::uint64_t bytes_added_to_file(std::uint64_t end, std::uint64_t offset,
                                                std::uint64_t size);

[[nodiscard]] bool is_access_list(std::string_view attribute);
// Whether the owner of a file can set the attribute.
[[nodiscard]] bool is_owners_attribute(std::string_view attribute);

// These name the entry, in one printable line.
[[nodiscard]] tl::unexpected<Refusal> refuse_at(std::string_view path, std::string_view why);
[[nodiscard]] tl::unexpected<Refusal> refuse_by_errno(std::string_view path, const char* action);

}  // namespace meseta
