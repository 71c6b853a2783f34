// Mount calls are the kernel's calls that mount by descriptors. -1 or false: see errno.
#pragma once

#include <sys/mount.h>

#include <cstdint>
#include <string>
#include <vector>

namespace meseta::init {

inline constexpr unsigned kHarmless = MOUNT_ATTR_NOSUID | MOUNT_ATTR_NODEV;
inline constexpr unsigned kNoPrograms = kHarmless | MOUNT_ATTR_NOEXEC;

[[nodiscard]] bool is_folder(int file);

// A file system that is not mounted yet. `options`: `name`, `value`, ...
[[nodiscard]] int new_file_system(const char* type, const std::vector<std::string>& options,
                                  unsigned attributes);
// A copy of `path` in `folder` with all mounts below it, which is not mounted yet.
[[nodiscard]] int copy_tree(int folder, const char* path, unsigned attributes,
                            bool follows = false);
[[nodiscard]] int attach(int tree, int target);
// Mounts `tree` at `path` in `folder`, and closes it.
[[nodiscard]] bool attach_at(int tree, int folder, const char* path);

}  // namespace meseta::init
