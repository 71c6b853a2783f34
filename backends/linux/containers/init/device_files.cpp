#include "backends/linux/containers/init/device_files.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include <string>

#include "backends/linux/containers/devices/device_plan.hpp"
#include "backends/linux/containers/init/device_hooks.hpp"
#include "backends/linux/containers/init/image.hpp"
#include "backends/linux/containers/init/mount_calls.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::init {

namespace {

void mount_device_file(const DeviceEdits::Mount& mount, const OwnRoot& root,
                       const ErrorPipe& errors) {
  const Descriptor tree(copy_tree(AT_FDCWD, mount.source.c_str(), mount.attributes));
  errors.check(tree.get() >= 0, "gpus: " + mount.source);
  const Descriptor target(root.make(mount.target, is_folder(tree.get())));
  errors.check(target.get() >= 0 && attach(tree.get(), target.get()) == 0, "gpus: " + mount.target);
}

bool make_device_node(const DeviceNode& node, const Ids& user, const std::string& path) {
  const dev_t number = makedev(node.number.major, node.number.minor);
  return mknod(path.c_str(), node.number.block ? S_IFBLK : S_IFCHR, number) == 0 &&
         chown(path.c_str(), node.uid == DeviceNode::kTaskOwner ? user.uid : node.uid,
               node.gid == DeviceNode::kTaskOwner ? user.gid : node.gid) == 0 &&
         chmod(path.c_str(), node.mode) == 0;
}

}  // namespace

void add_device_files(const ContainerPlan& plan, const Ids& owner, int root, const OwnRoot& own,
                      const ErrorPipe& errors) {
  if (plan.devices.empty()) return;
  const auto devices = parse_device_plan(plan.devices);
  if (!devices) errors.fail("gpus: the container's launch plan is damaged");
  // Device nodes do not work on the container's own file systems, which are mounted with `nodev`.
  // So the nodes are created on a separate tmpfs and bind-mounted from there.
  const std::string bundle = plan.scratch + "/bundle";
  const int tree = new_file_system("tmpfs", {"size", "1m", "mode", "700"}, MOUNT_ATTR_NOSUID);
  errors.check(mkdir(bundle.c_str(), 0700) == 0 && attach_at(tree, AT_FDCWD, bundle.c_str()),
               bundle);
  int node_count = 0;
  for (const DeviceNode& node : devices->edits.nodes) {
    const std::string path = bundle + "/" + std::to_string(node_count++);
    errors.check(make_device_node(node, user_of(plan, owner), path), "gpus: " + node.target);
    mount_device_file({path, node.target}, own, errors);
  }
  for (const auto& mount : devices->edits.mounts) mount_device_file(mount, own, errors);
  run_device_hooks(*devices, bundle, root, errors);
}

}  // namespace meseta::init
