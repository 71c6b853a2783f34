#include "backends/linux/containers/common/cgroups.hpp"

#include <fcntl.h>
#include <sys/eventfd.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <chrono>
#include <cstring>
#include <fstream>
#include <sstream>
#include <thread>
#include <utility>
#include <vector>

#include "backends/linux/io/os/read_file.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

std::vector<std::string> words_of(std::string_view text, char separator) {
  std::vector<std::string> words;
  std::istringstream stream{std::string(text)};
  for (std::string word; std::getline(stream, word, separator);) words.push_back(std::move(word));
  return words;
}

bool make_folder(const std::string& path) {
  return mkdir(path.c_str(), 0755) == 0 || errno == EEXIST;
}

bool lists_controller(const std::string& path, const std::string& controller) {
  std::ifstream file(path);
  for (std::string name; file >> name;) {
    if (name == controller) return true;
  }
  return false;
}

// Moves all processes of the cgroup `folder` into a child cgroup, so that `folder` can enable
// controllers for its children. Only the machine's root cgroup can keep its processes. It is
// recognized by having no file `cgroup.type`, which the root of a cgroup namespace does have.
Result<void> move_to_leaf(const std::string& folder) {
  // Several rounds can be needed, because processes fork in the meantime, and a process that is
  // exiting cannot be moved.
  constexpr int kRoundsMax = 100;
  if (access((folder + "/cgroup.type").c_str(), F_OK) != 0) return {};
  const std::string leaf = folder + "/" + CgroupHome::kLeaf;
  for (int round = 0; round < kRoundsMax; ++round) {
    const auto processes = words_of(read_file(folder + "/cgroup.procs").value_or(""), '\n');
    if (processes.empty()) return {};
    if (!make_folder(leaf)) return refuse(leaf + ": " + strerror(errno));
    for (const std::string& process : processes) {
      // A process of another PID namespace is listed as 0. Writing 0 would move the calling process
      // instead.
      if (process != "0") Cgroups::write(leaf + "/cgroup.procs", process);
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(round));
  }
  return refuse("cannot move the processes of " + folder + " to " + leaf);
}

// Enables `controller` for the children of the cgroup `folder`. With cgroups version 2, a cgroup
// has only the controllers that its parent enables for it.
Result<void> enable_in_children(const std::string& folder, const std::string& controller) {
  const std::string path = folder + "/cgroup.subtree_control";
  if (lists_controller(path, controller)) return {};
  TRY(move_to_leaf(folder));
  std::ofstream file(path);
  file << "+" << controller << std::flush;
  if (!file) return refuse(path + ": " + strerror(errno));
  return {};
}

}  // namespace

// A line of `mountinfo` looks like this:
//
//     36 23 0:33 / /sys/fs/cgroup/memory rw - cgroup cgroup rw,memory
Cgroups::Cgroups(std::string_view mountinfo, std::string root, CgroupHome home)
    : root_(std::move(root)), home_(std::move(home)) {
  for (const std::string& line : words_of(mountinfo, '\n')) {
    const std::size_t dash = line.find(" - ");
    if (dash == std::string::npos) continue;
    const std::vector<std::string> place = words_of(std::string_view(line).substr(0, dash), ' ');
    const std::vector<std::string> type = words_of(std::string_view(line).substr(dash + 3), ' ');
    if (place.size() < 5 || type.size() < 3) continue;
    const Mount mount{place[4], place[3] == "/" ? "" : place[3]};
    if (type[0] == "cgroup2" && v2_mount_.folder.empty()) v2_mount_ = mount;
    if (type[0] != "cgroup") continue;
    for (const std::string& option : words_of(type[2], ',')) v1_mounts_.emplace(option, mount);
  }
}

std::string Cgroups::folder_of(const std::string& controller, const std::string& path) const {
  const auto first = v1_mounts_.find(controller);
  const Mount& mount = first == v1_mounts_.end() ? v2_mount_ : first->second;
  if (mount.folder.empty() || path.starts_with("/..") || !(path + "/").starts_with(mount.top + "/"))
    return {};
  return mount.folder + path.substr(mount.top.size());
}

Result<Cgroups::Controller> Cgroups::enable(const std::string& controller) const {
  const auto mount = v1_mounts_.find(controller);
  if (mount == v1_mounts_.end()) return enable_v2(controller);
  std::string home = folder_of(controller, home_.path);
  // systemd does not manage all hierarchies, so the home cgroup may not exist in this hierarchy.
  if (access(home.c_str(), F_OK) != 0) home = mount->second.folder;
  const std::string folder = home + "/" + root_;
  if (!make_folder(folder)) return refuse(folder + ": " + strerror(errno));
  Controller v1_controller{folder, 1, mount->second.folder};
  // Another program can remove the folder while no container has a cgroup in it.
  v1_controller.recreate = [folder] { make_folder(folder); };
  return v1_controller;
}

Result<Cgroups::Controller> Cgroups::enable_v2(const std::string& controller) const {
  if (v2_mount_.folder.empty())
    return refuse("cgroup controller " + controller + " is not mounted");
  std::string home = folder_of(controller, home_.path);
  if (home.empty()) home = v2_mount_.folder;
  Controller v2_controller{home_.start_scope ? home : home + "/" + root_, 2, v2_mount_.folder};
  if (home_.start_scope) {
    TRY(home_.start_scope());
  } else if (!make_folder(v2_controller.folder)) {
    return refuse(v2_controller.folder + ": " + strerror(errno));
  }
  // `recreate` ignores errors. If the folder cannot be created again, the container's meseta-init
  // fails later with a message that names the folder.
  v2_controller.recreate = [*this, controller] { static_cast<void>(enable(controller)); };
  // In cgroups version 2, every cgroup has these features, so there is no controller to enable.
  if (controller == "freezer" || controller == "devices" || controller == "perf_event")
    return v2_controller;
  if (!lists_controller(home + "/cgroup.controllers", controller)) {
    return refuse(home + " has no cgroup controller " + controller +
                  "; the kernel lacks it, or it is not delegated");
  }
  for (const std::string& above : {home, v2_controller.folder}) {
    TRY(enable_in_children(above, controller));
  }
  return v2_controller;
}

// A line of `memberships` looks like `4:memory:/docker/1f2e` with cgroups version 1, and like
// `0::/docker/1f2e` with version 2.
std::optional<Cgroups::Membership> Cgroups::find(const std::string& controller,
                                                 std::string_view memberships) const {
  const auto first = v1_mounts_.find(controller);
  const bool second = first == v1_mounts_.end();
  const std::string& mount = (second ? v2_mount_ : first->second).folder;
  for (const std::string& line : words_of(memberships, '\n')) {
    const std::size_t names = std::min(line.find(':'), line.size() - 1) + 1;
    const std::size_t path = line.find(':', names);
    if (path == std::string::npos || mount.empty()) continue;
    const auto controllers = words_of(std::string_view(line).substr(names, path - names), ',');
    if (second ? !controllers.empty()
               : std::find(controllers.begin(), controllers.end(), controller) == controllers.end())
      continue;
    const std::string folder = mount + line.substr(path + 1);
    return Membership{{folder.substr(0, folder.rfind('/')), second ? 2 : 1}, folder};
  }
  return std::nullopt;
}

std::optional<std::uint64_t> Cgroups::read_number(const std::string& path) {
  const auto text = read_file(path);
  std::uint64_t number = 0;
  if (!text || std::from_chars(text->data(), text->data() + text->size(), number).ec != std::errc())
    return std::nullopt;
  return number;
}

std::optional<std::uint64_t> Cgroups::read_number(const std::string& path, std::string_view key) {
  std::ifstream file(path);
  std::string name;
  for (std::uint64_t number = 0; file >> name >> number;) {
    if (name == key) return number;
  }
  return std::nullopt;
}

void Cgroups::write(const std::string& path, const std::string& value) {
  std::ofstream(path) << value << std::flush;
}

int Cgroups::open_eventfd(const std::string& folder, const std::string& file,
                          const std::string& which) {
  const int source = open((folder + "/" + file).c_str(), O_RDONLY | O_CLOEXEC);
  const int counter = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
  std::ofstream control(folder + "/cgroup.event_control");
  control << counter << " " << source << " " << which << std::flush;
  close(source);
  if (control) return counter;
  close(counter);
  return -1;
}

ContainerPlan::Cgroup& cgroup_in(const Cgroups::Controller& controller,
                                 const std::string& container, ContainerPlan& plan) {
  if (controller.recreate) controller.recreate();
  const std::string folder = controller.folder + "/" + container;
  const auto there = std::find_if(plan.cgroups.begin(), plan.cgroups.end(),
                                  [&](const auto& cgroup) { return cgroup.folder == folder; });
  if (there != plan.cgroups.end()) return *there;
  return plan.cgroups.emplace_back(ContainerPlan::Cgroup{.folder = folder, .settings = {}});
}

const ContainerPlan::Cgroup* find_cgroup(const Cgroups::Controller& controller,
                                         const ContainerPlan& plan) {
  // Search the whole hierarchy, because an earlier agent process may have used another parent
  // folder for its containers.
  const std::string above =
      (controller.hierarchy.empty() ? controller.folder : controller.hierarchy) + "/";
  for (const ContainerPlan::Cgroup& cgroup : plan.cgroups) {
    if (cgroup.folder.starts_with(above)) return &cgroup;
  }
  return nullptr;
}

}  // namespace meseta
