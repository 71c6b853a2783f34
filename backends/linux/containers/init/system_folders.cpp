#include "backends/linux/containers/init/system_folders.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <string>

#include "backends/linux/containers/init/mount_calls.hpp"

namespace meseta::init {

namespace {

// Hides `path` in `folder` by mounting an empty folder or /dev/null over it. Does nothing if the
// path does not exist.
void hide(int folder, const char* path, const ErrorPipe& errors) {
  struct stat about {};
  if (fstatat(folder, path, &about, 0) != 0) return;
  const int empty = S_ISDIR(about.st_mode)
                        ? new_file_system("tmpfs", {}, kNoSuidDevExec | MOUNT_ATTR_RDONLY)
                        : copy_tree(AT_FDCWD, "/dev/null", 0);
  errors.check(attach_at(empty, folder, path), std::string("hide ") + path);
}

int new_devpts() {
  constexpr unsigned kFlags = MOUNT_ATTR_NOSUID | MOUNT_ATTR_NOEXEC;
  const int tree =
      new_file_system("devpts", {"ptmxmode", "0666", "mode", "0620", "gid", "5"}, kFlags);
  // A user namespace may lack the group `tty`.
  return tree >= 0 ? tree : new_file_system("devpts", {"ptmxmode", "0666", "mode", "0620"}, kFlags);
}

}  // namespace

// The devices are bind mounts from the host, because creating device nodes needs a privilege that
// may be missing inside a container.
void fill_devices(int folder, const ErrorPipe& errors) {
  for (const char* const name : {"null", "zero", "full", "random", "urandom", "tty"}) {
    const std::string host = std::string("/dev/") + name;
    errors.check(mknodat(folder, name, S_IFREG, 0) == 0 &&
                     attach_at(copy_tree(AT_FDCWD, host.c_str(), 0), folder, name),
                 host);
  }
  constexpr const char* kLinks[][2]{{"/proc/self/fd", "fd"},
                                    {"/proc/self/fd/0", "stdin"},
                                    {"/proc/self/fd/1", "stdout"},
                                    {"/proc/self/fd/2", "stderr"},
                                    {"pts/ptmx", "ptmx"}};
  for (const auto& link : kLinks) symlinkat(link[0], folder, link[1]);
  if (access("/proc/kcore", F_OK) == 0) symlinkat("/proc/kcore", folder, "core");
  errors.check(mkdirat(folder, "pts", 0755) == 0 && attach_at(new_devpts(), folder, "pts"),
               "/dev/pts");
  // Skip /dev/mqueue if the kernel has no POSIX message queues, or if they belong to another user
  // namespace.
  const int queues = new_file_system("mqueue", {}, kNoSuidDevExec);
  if (queues < 0 && (errno == ENODEV || errno == EPERM)) return;
  errors.check(mkdirat(folder, "mqueue", 0755) == 0 && attach_at(queues, folder, "mqueue"),
               "/dev/mqueue");
}

void protect_proc(int folder, const ErrorPipe& errors) {
  for (const char* const name : {"bus", "fs", "irq", "sys", "sysrq-trigger"}) {
    const bool done = attach_at(copy_tree(folder, name, MOUNT_ATTR_RDONLY), folder, name);
    errors.check(done || errno == ENOENT, std::string("/proc/") + name);
  }
  for (const char* const name : {"acpi", "asound", "kcore", "keys", "latency_stats", "sched_debug",
                                 "scsi", "timer_list", "timer_stats"}) {
    hide(folder, name, errors);
  }
}

void protect_sys(int folder, const ErrorPipe& errors) {
  for (const char* const path : {"firmware", "devices/virtual/powercap"})
    hide(folder, path, errors);
}

}  // namespace meseta::init
