#include "backends/linux/containers/containerizers/confinement.hpp"

#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/net.h>
#include <linux/seccomp.h>
#include <sched.h>
#include <sys/capability.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstddef>
#include <cstring>
#include <filesystem>
#include <mutex>
#include <sstream>

#include "backends/linux/containers/common/sandbox.hpp"
#include "backends/linux/containers/isolators/seccomp.hpp"
#include "backends/linux/io/os/access_list.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"

namespace meseta {

namespace {

constexpr const char* kConfinedCalls =
    // Files.
    "read write readv writev pread64 pwrite64 preadv pwritev preadv2 pwritev2 open openat openat2 "
    "creat close close_range lseek dup dup2 dup3 fcntl flock ioctl fsync fdatasync sync syncfs "
    "sync_file_range fallocate fadvise64 readahead truncate ftruncate sendfile splice tee "
    "vmsplice copy_file_range pipe pipe2 stat lstat fstat newfstatat statx statfs fstatfs access "
    "faccessat faccessat2 getdents getdents64 getcwd chdir fchdir chroot mkdir mkdirat rmdir "
    "rename renameat renameat2 link linkat symlink symlinkat readlink readlinkat unlink unlinkat "
    "mknod mknodat chmod fchmod fchmodat chown fchown lchown fchownat umask utime utimes "
    "futimesat utimensat getxattr lgetxattr fgetxattr setxattr lsetxattr fsetxattr listxattr "
    "llistxattr flistxattr removexattr lremovexattr fremovexattr inotify_init inotify_init1 "
    "inotify_add_watch inotify_rm_watch io_setup io_destroy io_submit io_cancel io_getevents "
    "io_pgetevents "
    // Memory and communication between processes.
    "brk mmap munmap mremap mprotect madvise mincore msync mlock mlock2 munlock mlockall "
    "munlockall membarrier memfd_create pkey_alloc pkey_free pkey_mprotect shmget shmat shmdt "
    "shmctl semget semop semtimedop semctl msgget msgsnd msgrcv msgctl mq_open mq_unlink "
    "mq_timedsend mq_timedreceive mq_notify mq_getsetattr "
    // Processes and threads.
    "fork vfork execve execveat exit exit_group wait4 waitid getpid getppid gettid getpgid "
    "getpgrp setpgid getsid setsid prctl arch_prctl seccomp landlock_create_ruleset "
    "landlock_add_rule landlock_restrict_self capget capset set_tid_address set_robust_list "
    "get_robust_list set_thread_area get_thread_area rseq futex futex_waitv restart_syscall "
    "pidfd_open ptrace getrlimit setrlimit prlimit64 getrusage getpriority setpriority ioprio_get "
    "ioprio_set getcpu sched_yield sched_getaffinity sched_setaffinity sched_getattr "
    "sched_setattr sched_getparam sched_setparam sched_getscheduler sched_setscheduler "
    "sched_get_priority_max sched_get_priority_min sched_rr_get_interval "
    // Users.
    "getuid geteuid getgid getegid getresuid getresgid getgroups setuid setgid setreuid setregid "
    "setresuid setresgid setgroups setfsuid setfsgid "
    // Signals.
    "kill tkill tgkill pidfd_send_signal pause alarm sigaltstack signalfd signalfd4 rt_sigreturn "
    "rt_sigaction rt_sigprocmask rt_sigpending rt_sigsuspend rt_sigtimedwait rt_sigqueueinfo "
    "rt_tgsigqueueinfo "
    // Time, and facts about the machine.
    "time times gettimeofday adjtimex clock_gettime clock_getres clock_nanosleep nanosleep "
    "getitimer setitimer timer_create timer_delete timer_gettime timer_settime timer_getoverrun "
    "timerfd_create timerfd_gettime timerfd_settime uname sysinfo getrandom "
    // Waiting, and sockets.
    "select pselect6 poll ppoll epoll_create epoll_create1 epoll_ctl epoll_wait epoll_pwait "
    "epoll_pwait2 eventfd eventfd2 socketpair bind listen accept accept4 connect shutdown "
    "getsockname getpeername getsockopt setsockopt sendto sendmsg sendmmsg recvfrom recvmsg "
    "recvmmsg "
    // The names that some of the allowed calls have in 32-bit x86 programs.
    "_llseek _newselect chown32 clock_getres_time64 clock_gettime64 clock_nanosleep_time64 "
    "fadvise64_64 fchown32 fcntl64 fstat64 fstatat64 fstatfs64 ftruncate64 futex_time64 getegid32 "
    "geteuid32 getgid32 getgroups32 getresgid32 getresuid32 getuid32 io_pgetevents_time64 ipc "
    "lchown32 lstat64 mmap2 mq_timedreceive_time64 mq_timedsend_time64 ppoll_time64 "
    "pselect6_time64 recvmmsg_time64 rt_sigtimedwait_time64 sched_rr_get_interval_time64 "
    "semtimedop_time64 sendfile64 setfsgid32 setfsuid32 setgid32 setgroups32 setregid32 "
    "setresgid32 setresuid32 setreuid32 setuid32 sigprocmask sigreturn stat64 statfs64 "
    "timer_gettime64 timer_settime64 timerfd_gettime64 timerfd_settime64 truncate64 ugetrlimit "
    "utimensat_time64 waitpid recv send ";

constexpr unsigned kNewNamespaces = CLONE_NEWNS | CLONE_NEWUTS | CLONE_NEWIPC | CLONE_NEWUSER |
                                    CLONE_NEWPID | CLONE_NEWNET | CLONE_NEWCGROUP;

std::string allowed_if(const std::string& call, const std::string& comparison, unsigned value) {
  return R"({"action": "SCMP_ACT_ALLOW", "names": [")" + call +
         R"("], "args": [{"op": "SCMP_CMP_)" + comparison + R"(", "value": )" +
         std::to_string(value) + "}]}";
}

// Returns the seccomp profile for confined tasks, as JSON. Calls that are not allowed fail with
// ENOSYS, as if the kernel did not have them. So a C library falls back to older calls, for example
// from clone3 to clone, whose flags a filter can inspect.
std::string confined_profile() {
  std::vector<std::string> names;
  std::istringstream list(kConfinedCalls);
  for (std::string name; list >> name;) names.push_back(json_quoted(name));
  std::vector<std::string> rules{
      R"({"action": "SCMP_ACT_ALLOW", "names": )" + json_array(names) + "}",
      allowed_if("clone", "MASKED_EQ", kNewNamespaces), allowed_if("personality", "EQ", 0)};
  for (const unsigned family : {AF_UNIX, AF_INET, AF_INET6, AF_NETLINK})
    rules.push_back(allowed_if("socket", "EQ", family));
  return R"({"defaultAction": "SCMP_ACT_ERRNO", "defaultErrnoRet": )" + std::to_string(ENOSYS) +
         R"(, "archMap": [{"architecture": "SCMP_ARCH_X86_64", )"
         R"("subArchitectures": ["SCMP_ARCH_X86"]}], "syscalls": )" +
         json_array(rules) + "}";
}

// Returns BPF instructions that forbid creating a socket with socketcall(2), so that a 32-bit x86
// program has to use socket(2). No filter can read the arguments of socketcall(2), so libseccomp
// would allow every address family through it. These instructions are placed before libseccomp's
// filter.
std::string socketcall_filter() {
  constexpr std::uint32_t kSocketcall = 102;
  constexpr std::uint16_t kLoad = BPF_LD | BPF_W | BPF_ABS;
  // Continues if the loaded value equals `k`, and otherwise skips `jf` instructions.
  constexpr std::uint16_t kIfEqual = BPF_JMP | BPF_JEQ | BPF_K;
  constexpr auto kCode = std::to_array<sock_filter>({
      {.code = kLoad, .k = offsetof(seccomp_data, arch)},
      {.code = kIfEqual, .jf = 5, .k = AUDIT_ARCH_I386},
      {.code = kLoad, .k = offsetof(seccomp_data, nr)},
      {.code = kIfEqual, .jf = 3, .k = kSocketcall},
      {.code = kLoad, .k = offsetof(seccomp_data, args)},
      {.code = kIfEqual, .jf = 1, .k = SYS_SOCKET},
      {.code = BPF_RET | BPF_K, .k = SECCOMP_RET_ERRNO | ENOSYS},
  });
  return {reinterpret_cast<const char*>(kCode.data()), sizeof kCode};
}

std::uint64_t confined_capabilities() {
  std::uint64_t set = 0;
  for (const int one :
       {CAP_AUDIT_WRITE, CAP_CHOWN, CAP_DAC_OVERRIDE, CAP_FOWNER, CAP_FSETID, CAP_KILL,
        CAP_NET_BIND_SERVICE, CAP_SETFCAP, CAP_SETGID, CAP_SETPCAP, CAP_SETUID, CAP_SYS_CHROOT}) {
    set |= std::uint64_t{1} << one;
  }
  return set;
}

std::mutex& closing_mutex() {
  static std::mutex mutex;
  return mutex;
}

// Returns true if close_folder() has closed `folder` to other users. A closed folder is marked by
// the sticky bit, which tells make_traversable() not to open it again.
bool is_closed(const std::filesystem::path& folder) {
  struct stat about {};
  return stat(folder.c_str(), &about) == 0 && (about.st_mode & S_ISVTX) != 0;
}

Result<void> close_folder(const std::filesystem::path& folder) {
  if (is_closed(folder) || chmod(folder.c_str(), S_ISVTX | S_IRWXU) == 0) return {};
  return refuse("cannot make " + folder.string() +
                " inaccessible to other users: " + strerror(errno));
}

// Returns an error unless one of the folders above the volume's disk can be entered only by root.
// These folders belong to the operator, so their modes are checked but never changed.
Result<void> check_disk_is_hidden(const PlannedVolume& volume) {
  const auto above = std::filesystem::path(volume.folder).parent_path();
  for (auto folder = above; folder.has_relative_path(); folder = folder.parent_path()) {
    struct stat about {};
    if (stat(folder.c_str(), &about) == 0 && about.st_uid == 0 &&
        (about.st_mode & (S_IXGRP | S_IXOTH)) == 0) {
      return {};
    }
  }
  return refuse(volume.error(
      "other users of the machine could access the files that the container writes to " +
      volume.folder + "; mount that disk in a folder with mode 700"));
}

// Closes the folder above the container's sandbox to the users of the machine. The task's own user
// keeps access only if the task has no image, because only then does it reach its sandbox by the
// host path. A user of an image gets no access, since its uid can belong to an unrelated user of
// the machine.
Result<void> hide_sandbox(const ContainerConfig& container) {
  const bool passes = container.owner && container.spec.image.empty();
  const auto above = std::filesystem::path(container.sandbox).parent_path();
  const std::scoped_lock lock(closing_mutex());
  if (container.parent.empty()) return passes ? Result<void>() : close_folder(above);
  // The agent owns the sandbox of a task group, so it is closed here. Any other parent sandbox
  // belongs to a custom executor, and was handled when that executor started.
  const auto group = above.parent_path();
  struct stat about {};
  if (above.filename() != kMemberSandboxes || stat(group.c_str(), &about) != 0 || about.st_uid != 0)
    return {};
  TRY(close_folder(group.parent_path()));
  if (passes) allow_traversal(group.parent_path(), container.owner->uid);
  return {};
}

}  // namespace

Result<std::uint64_t> added_capabilities(const api::Container& wants, const ContainerPlan& plan) {
  std::uint64_t set = 0;
  for (const std::string& name : wants.added_capabilities) {
    cap_value_t one = 0;
    if (cap_from_name(("CAP_" + name).c_str(), &one) != 0 || cap_get_bound(one) != 1 ||
        (plan.bounding.value_or(~std::uint64_t{0}) >> one & 1U) == 0) {
      return refuse("capabilities: this agent cannot grant " + name);
    }
    set |= std::uint64_t{1} << one;
  }
  return set;
}

Result<void> confine(ContainerPlan& plan, std::uint64_t added) {
  static const Result<std::string> kFilter = compile_seccomp_profile(confined_profile(), 0);
  TRY(kFilter);
  if (plan.seccomp.empty() && added == 0) plan.seccomp = socketcall_filter() + *kFilter;
  plan.no_new_privileges = true;
  // Under an agent that is not root, the task has no capabilities anyway.
  if (geteuid() != 0) return {};
  plan.bounding = plan.bounding.value_or(~std::uint64_t{0}) & (confined_capabilities() | added);
  if (plan.capabilities) *plan.capabilities &= *plan.bounding;
  return {};
}

Result<void> hide_other_sandboxes(const ContainerConfig& container, ContainerPlan& plan) {
  if (!container.spec.confined || !container.spec.image.empty() || geteuid() != 0) return {};
  namespace fs = std::filesystem;
  using PlannedMount = ContainerPlan::Mount;
  constexpr std::uint64_t kBytesOfMountPoints = 64U << 10U;
  // A task of a task group needs its executor's whole sandbox, which the group's tasks share.
  const fs::path own = container.parent.empty() ? container.sandbox : container.parent;
  const fs::path work = container.work;
  std::error_code error;
  const fs::path real_own = fs::canonical(own, error);
  if (error) return refuse("cannot find the sandbox " + own.string() + ": " + error.message());
  std::vector<PlannedMount> mounts;
  fs::path hidden;
  // Each of these folders is hidden separately if needed, because an operator can have replaced any
  // of them by a link to another disk.
  for (const fs::path& folder :
       {work.parent_path().filename() == "agents" ? work.parent_path() : work, work,
        work / "slaves"}) {
    const fs::path real = fs::canonical(folder, error);
    if (error) return refuse("cannot find " + folder.string() + ": " + error.message());
    if (!hidden.empty() && real.native().starts_with(hidden.native() + "/")) continue;
    if (std::exchange(hidden, real) == real) continue;
    mounts.push_back(
        {.kind = PlannedMount::Kind::Memory, .target = real, .size = kBytesOfMountPoints});
    mounts.push_back({.kind = PlannedMount::Kind::Provided,
                      .source = real_own,
                      .target = real / own.lexically_relative(folder)});
  }
  plan.namespaces |= CLONE_NEWNS;
  plan.mounts.insert(plan.mounts.begin(), mounts.begin(), mounts.end());
  return {};
}

Result<void> hide_volume(const PlannedVolume& volume, const api::Container& wants,
                         const std::optional<Owner>& owner) {
  if (geteuid() != 0) return {};
  const bool must_hide = wants.confined && (!owner || !wants.image.empty());
  if (volume.whole_disk) return must_hide ? check_disk_is_hidden(volume) : Result<void>();
  const std::scoped_lock lock(closing_mutex());
  const auto above = std::filesystem::path(volume.folder).parent_path();
  if (must_hide) return close_folder(above);
  if (owner && !wants.confined && is_closed(above)) allow_traversal(above, owner->uid);
  return {};
}

Result<void> hide_files(const ContainerConfig& container) {
  if (geteuid() != 0) return {};
  if (container.spec.confined) TRY(hide_sandbox(container));
  for (const PlannedVolume& volume : container.volume_mounts)
    TRY(hide_volume(volume, container.spec, container.owner));
  return {};
}

}  // namespace meseta
