#include "backends/linux/containers/init/mount_calls.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>

#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::init {

int new_file_system(const char* type, const std::vector<std::string>& options,
                    unsigned attributes) {
  const int context = fsopen(type, FSOPEN_CLOEXEC);
  if (context < 0) return -1;
  for (std::size_t i = 0; i + 1 < options.size(); i += 2) {
    const int set =
        fsconfig(context, FSCONFIG_SET_STRING, options[i].c_str(), options[i + 1].c_str(), 0);
    if (set != 0) return -1;
  }
  if (fsconfig(context, FSCONFIG_CMD_CREATE, nullptr, nullptr, 0) != 0) return -1;
  return fsmount(context, FSMOUNT_CLOEXEC, attributes);
}

int attach(int tree, int target) {
  return move_mount(tree, "", target, "", MOVE_MOUNT_F_EMPTY_PATH | MOVE_MOUNT_T_EMPTY_PATH);
}

bool is_folder(int file) {
  struct stat status {};
  return fstatat(file, "", &status, AT_EMPTY_PATH) == 0 && S_ISDIR(status.st_mode);
}

int copy_tree(int folder, const char* path, unsigned attributes, bool follows) {
  constexpr unsigned kAll = AT_EMPTY_PATH | AT_RECURSIVE;
  Descriptor tree(open_tree(folder, path, OPEN_TREE_CLONE | OPEN_TREE_CLOEXEC | kAll));
  mount_attr change{};
  change.attr_set = attributes;
  change.propagation = follows ? MS_SLAVE : MS_PRIVATE;
  if (tree.get() < 0 || mount_setattr(tree.get(), "", kAll, &change, sizeof change) != 0) return -1;
  return tree.release();
}

bool attach_at(int tree, int folder, const char* path) {
  const Descriptor owned(tree);
  return tree >= 0 && move_mount(tree, "", folder, path, MOVE_MOUNT_F_EMPTY_PATH) == 0;
}

}  // namespace meseta::init
