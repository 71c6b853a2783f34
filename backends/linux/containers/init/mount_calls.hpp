// These functions wrap the kernel's mount API that works with descriptors. On failure, they return
// -1 or false and set errno.
#pragma once

#include <sys/mount.h>

#include <cstdint>
#include <string>
#include <vector>

namespace meseta::init {

inline constexpr unsigned kNoSuidNoDev = MOUNT_ATTR_NOSUID | MOUNT_ATTR_NODEV;
inline constexpr unsigned kNoSuidDevExec = kNoSuidNoDev | MOUNT_ATTR_NOEXEC;

[[nodiscard]] bool is_folder(int file);

// Creates a file system of `type`, and returns it as a detached mount. `options` alternates between
// names and values.
[[nodiscard]] int new_file_system(const char* type, const std::vector<std::string>& options,
                                  unsigned attributes);
// Returns a detached bind mount of `path`, which is relative to `folder`, including all mounts
// below it. If `follows` is true, later mounts below the original also appear in the copy.
[[nodiscard]] int copy_tree(int folder, const char* path, unsigned attributes,
                            bool follows = false);
[[nodiscard]] int attach(int tree, int target);
// Mounts `tree` at `path`, which is relative to `folder`. Always closes `tree`.
[[nodiscard]] bool attach_at(int tree, int folder, const char* path);

}  // namespace meseta::init
