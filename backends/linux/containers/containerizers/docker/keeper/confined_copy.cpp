#include "backends/linux/containers/containerizers/docker/keeper/confined_copy.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>

#include "backends/linux/containers/init/folder_copy.hpp"
#include "backends/linux/containers/init/mount_calls.hpp"
#include "backends/linux/io/os/folder_tree.hpp"
#include "backends/linux/io/os/open_within.hpp"

namespace meseta::docker {

namespace {

bool copy_atomically(const Descriptor& from, const std::string& to) {
  const std::string draft = has_entries(from) ? to + ".draft-" + std::to_string(getpid()) : to;
  if (draft != to && mkdir(draft.c_str(), 0700) != 0) return false;
  const Descriptor folder(open(draft.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  const bool is_copied = init::copy_folder(from.get(), folder.get(), {.uid = 0});
  if (draft == to) return is_copied;
  if (is_copied && rename(draft.c_str(), to.c_str()) == 0) return syncfs(folder.get()) == 0;
  const int reason = errno;
  remove_tree(draft);
  errno = reason;
  return false;
}

}  // namespace

bool has_entries(const Descriptor& folder) {
  const auto names = init::names_in(folder.get(), ".", 1);
  return names && !names->empty();
}

Descriptor open_without_links(const Descriptor& mount, const std::string& inner) {
  return open_within(mount.get(), inner, O_RDONLY | O_DIRECTORY, RESOLVE_NO_SYMLINKS);
}

// The copy runs in a child process, which can chroot into the mount so that links cannot lead
// outside.
int copy_into_mount(const std::string& from, const Descriptor& mount, const std::string& to) {
  const Descriptor source(open(from.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (source.get() < 0) return errno;
  const pid_t child = fork();
  if (child == 0) {
    const bool is_copied =
        fchdir(mount.get()) == 0 && chroot(".") == 0 && copy_atomically(source, to);
    _exit(is_copied ? 0 : std::max(errno, 1));
  }
  int status = 0;
  if (child < 0 || waitpid(child, &status, 0) != child) return errno;
  return WIFEXITED(status) ? WEXITSTATUS(status) : EINTR;
}

}  // namespace meseta::docker
