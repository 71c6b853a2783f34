#include "backends/linux/containers/archive/confinement.hpp"

#include <fcntl.h>
#include <linux/capability.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <array>

// This symbol exists only in a build with a sanitizer. A sanitizer reserves terabytes of address
// space, so limit_memory() sets no limit in such a build.
extern "C" [[gnu::weak]] void __sanitizer_print_stack_trace();  // NOLINT

namespace meseta {

Descriptor without_devices(Descriptor folder) {
  Descriptor tree(open_tree(folder.get(), "", AT_EMPTY_PATH | OPEN_TREE_CLONE | OPEN_TREE_CLOEXEC));
  mount_attr wanted{};
  wanted.attr_set = MOUNT_ATTR_NODEV | MOUNT_ATTR_RDONLY;
  if (mount_setattr(tree.get(), "", AT_EMPTY_PATH, &wanted, sizeof wanted) != 0) return folder;
  return tree;
}

void confine_to(int folder, bool is_move) {
  prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
  if (geteuid() != 0 || fchdir(folder) != 0) return;
  [[maybe_unused]] const int refused = chroot(".");
  unsigned kept = CAP_TO_MASK(CAP_CHOWN) | CAP_TO_MASK(CAP_DAC_OVERRIDE) | CAP_TO_MASK(CAP_FOWNER) |
                  CAP_TO_MASK(CAP_FSETID);
  if (is_move) kept |= CAP_TO_MASK(CAP_SYS_ADMIN) | CAP_TO_MASK(CAP_SETFCAP);
  __user_cap_header_struct header{_LINUX_CAPABILITY_VERSION_3, 0};
  std::array<__user_cap_data_struct, 2> sets{};
  if (syscall(SYS_capget, &header, sets.data()) != 0) return;
  kept &= sets[0].permitted;
  sets = {{{kept, kept, 0}, {}}};
  syscall(SYS_capset, &header, sets.data());
}

void limit_memory() {
  constexpr rlim_t kBytesMax = rlim_t{2} << 30U;
  const rlimit limit{kBytesMax, kBytesMax};
  if (__sanitizer_print_stack_trace == nullptr) setrlimit(RLIMIT_DATA, &limit);
}

}  // namespace meseta
