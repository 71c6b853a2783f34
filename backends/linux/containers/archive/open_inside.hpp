// open_inside opens an entry of a folder, but never through a link or in another mount.
#pragma once

#include <fcntl.h>
#include <linux/openat2.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "backends/linux/io/os/descriptor.hpp"

namespace meseta {

// A file that it creates has the mode 0600.
[[nodiscard]] inline Descriptor open_inside(int folder, const char* name, int flags) {
  open_how how{};
  how.flags = static_cast<unsigned>(flags | O_NOFOLLOW | O_CLOEXEC);
  how.mode = (flags & O_CREAT) != 0 ? 0600 : 0;
  how.resolve = RESOLVE_NO_XDEV | RESOLVE_NO_SYMLINKS;
  return Descriptor(static_cast<int>(syscall(SYS_openat2, folder, name, &how, sizeof how)));
}

}  // namespace meseta
