// open_within opens a path that somebody else controls, without letting it lead where it must not.
//
// It is the only caller of openat2(2). It is inline, because the helper programs link no library.
#pragma once

#include <fcntl.h>
#include <linux/openat2.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <cstdint>
#include <string>

#include "backends/linux/io/os/descriptor.hpp"

namespace meseta {

// These values of `resolve` follow no link. The first also stays below the folder, and the second
// in its mount.
inline constexpr std::uint64_t kBelowWithoutLinks = RESOLVE_BENEATH | RESOLVE_NO_SYMLINKS;
inline constexpr std::uint64_t kInMountWithoutLinks = RESOLVE_NO_XDEV | RESOLVE_NO_SYMLINKS;

// `resolve` has the RESOLVE_ flags that limit the path. A file that is created gets the mode 0600.
// If the descriptor is negative, errno has the reason.
[[nodiscard]] inline Descriptor open_within(int folder, const std::string& path, int flags,
                                            std::uint64_t resolve) {
  const open_how how{.flags = static_cast<unsigned>(flags | O_CLOEXEC),
                     .mode = (flags & O_CREAT) != 0 ? 0600U : 0U,
                     .resolve = resolve};
  // The kernel gives up at a `..` if anything on the machine is mounted or renamed meanwhile.
  for (int attempts = 100;; --attempts) {
    const auto file =
        static_cast<int>(syscall(SYS_openat2, folder, path.c_str(), &how, sizeof how));
    if (file >= 0 || errno != EAGAIN || attempts == 0) return Descriptor(file);
  }
}

}  // namespace meseta
