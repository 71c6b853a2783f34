// open_within() opens a path that an untrusted party controls, and restricts where that path may
// lead.
//
// It is the only caller of openat2(2). It is inline, because the helper programs do not link any of
// the project's libraries.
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

// Values for the `resolve` argument of open_within(). Both forbid symbolic links.
// kBelowWithoutLinks also keeps the path below the folder, and kInMountWithoutLinks keeps it on the
// folder's mount.
inline constexpr std::uint64_t kBelowWithoutLinks = RESOLVE_BENEATH | RESOLVE_NO_SYMLINKS;
inline constexpr std::uint64_t kInMountWithoutLinks = RESOLVE_NO_XDEV | RESOLVE_NO_SYMLINKS;

// Opens `path` relative to `folder`. `resolve` holds the RESOLVE_ flags that restrict the path. A
// newly created file gets mode 0600. On failure, the descriptor is negative and errno holds the
// reason.
[[nodiscard]] inline Descriptor open_within(int folder, const std::string& path, int flags,
                                            std::uint64_t resolve) {
  const open_how how{.flags = static_cast<unsigned>(flags | O_CLOEXEC),
                     .mode = (flags & O_CREAT) != 0 ? 0600U : 0U,
                     .resolve = resolve};
  // Retry on EAGAIN. The kernel returns it for a path with `..` if anything on the machine is
  // mounted or renamed during the lookup.
  for (int attempts = 100;; --attempts) {
    const auto file =
        static_cast<int>(syscall(SYS_openat2, folder, path.c_str(), &how, sizeof how));
    if (file >= 0 || errno != EAGAIN || attempts == 0) return Descriptor(file);
  }
}

}  // namespace meseta
