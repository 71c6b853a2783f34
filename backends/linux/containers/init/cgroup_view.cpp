#include "backends/linux/containers/init/cgroup_view.hpp"

#include <fcntl.h>
#include <linux/magic.h>
#include <sched.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "backends/linux/containers/init/mount_calls.hpp"
#include "backends/linux/containers/init/program.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::init {

namespace {

struct Hierarchy {
  std::string root;    // The path of the cgroup that is at the top of the mount.
  std::string folder;  // The mount point.
  // The mount options between commas, such as `,rw,cpu,cpuacct,`. For a hierarchy of version 2, it
  // is empty.
  std::string options;
};

// Returns the mounted cgroup hierarchies. It parses lines of mountinfo such as
// `36 23 0:33 / /sys/fs/cgroup/memory rw - cgroup cgroup rw,memory`.
std::vector<Hierarchy> hierarchies() {
  std::vector<Hierarchy> found;
  const std::string text = text_of("/proc/self/mountinfo");
  for (const std::string_view line : parts_of(text, '\n')) {
    const bool first = line.find(" - cgroup ") != std::string_view::npos;
    if (!first && line.find(" - cgroup2 ") == std::string_view::npos) continue;
    const std::vector<std::string_view> words = parts_of(line, ' ');
    const Hierarchy next{std::string(words.at(3)), std::string(words.at(4)),
                         first ? "," + std::string(words.back()) + "," : ""};
    const auto same = [&](const Hierarchy& other) { return other.options == next.options; };
    if (std::none_of(found.begin(), found.end(), same)) found.push_back(next);
  }
  return found;
}

// Returns the folder of the container's cgroup in `hierarchy`, or an empty string if that cgroup is
// not visible. `memberships` is the text of /proc/self/cgroup, with lines such as
// `4:cpu,cpuacct:/agent` and `0::/agent`.
std::string cgroup_of(const ContainerPlan& plan, const Hierarchy& hierarchy,
                      const std::string& memberships) {
  for (const ContainerPlan::Cgroup& cgroup : plan.cgroups) {
    if (cgroup.folder.starts_with(hierarchy.folder + "/")) return cgroup.folder;
  }
  for (std::string_view line : parts_of(memberships, '\n')) {
    line.remove_prefix(line.find(':') + 1);
    const std::string name(line.substr(0, line.find_first_of(",:")));
    const std::string_view path = line.substr(line.find(':') + 1);
    const bool matches = name.empty()
                             ? hierarchy.options.empty()
                             : hierarchy.options.find("," + name + ",") != std::string::npos;
    if (!matches || !path.starts_with(hierarchy.root)) continue;
    std::string folder = hierarchy.folder + "/" + std::string(path.substr(hierarchy.root.size()));
    if (access((folder + "/cgroup.procs").c_str(), F_OK) == 0) return folder;
  }
  return {};
}

}  // namespace

void mount_cgroups(const ContainerPlan& plan, int sys, const ErrorPipe& errors) {
  const std::vector<Hierarchy> all = hierarchies();
  if (all.empty()) return;
  const std::string memberships = text_of("/proc/self/cgroup");
  const auto show = [&](const Hierarchy& hierarchy, int folder, const char* name) {
    const std::string cgroup = cgroup_of(plan, hierarchy, memberships);
    if (cgroup.empty()) return;
    const int tree = copy_tree(AT_FDCWD, cgroup.c_str(), kNoSuidDevExec | MOUNT_ATTR_RDONLY);
    errors.check(attach_at(tree, folder, name), cgroup);
  };
  for (const Hierarchy& each : all) {
    if (each.options.empty() && (all.size() == 1 || each.folder == "/sys/fs/cgroup")) {
      return show(each, sys, "fs/cgroup");
    }
  }
  const Descriptor top(new_file_system("tmpfs", {"mode", "755"}, kNoSuidDevExec));
  errors.check(top.get() >= 0 && attach_at(dup(top.get()), sys, "fs/cgroup"), "/sys/fs/cgroup");
  for (const Hierarchy& each : all) {
    const std::string name = each.folder.substr(each.folder.rfind('/') + 1);
    if (mkdirat(top.get(), name.c_str(), 0755) != 0) continue;
    show(each, top.get(), name.c_str());
    for (const std::string_view controller : parts_of(name, ',')) {
      if (controller != name) symlinkat(name.c_str(), top.get(), std::string(controller).c_str());
    }
  }
  mount_attr change{};
  change.attr_set = MOUNT_ATTR_RDONLY;
  errors.check(mount_setattr(top.get(), "", AT_EMPTY_PATH, &change, sizeof change) == 0,
               "/sys/fs/cgroup");
}

void enter_cgroup_namespace(const ErrorPipe& errors) {
  struct statfs about {};
  if (statfs("/sys/fs/cgroup", &about) != 0 || about.f_type != CGROUP2_SUPER_MAGIC) return;
  errors.check(unshare(CLONE_NEWCGROUP) == 0, "cgroup namespace");
}

}  // namespace meseta::init
