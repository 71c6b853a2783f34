#include "backends/linux/container/cgroups.hpp"

#include <fcntl.h>
#include <sys/eventfd.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <cstring>
#include <fstream>
#include <sstream>
#include <utility>
#include <vector>

#include "backends/linux/os/read_file.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

std::vector<std::string> words_of(std::string_view text, char separator) {
  std::vector<std::string> words;
  std::istringstream stream{std::string(text)};
  for (std::string word; std::getline(stream, word, separator);) words.push_back(std::move(word));
  return words;
}

// With version 2, a cgroup has only the controllers that its parent enables for it.
Result<void> enable_in_children(const std::string& folder, const std::string& controller) {
  const std::string path = folder + "/cgroup.subtree_control";
  std::ofstream file(path);
  file << "+" << controller << std::flush;
  if (!file) return refuse(path + ": " + strerror(errno));
  return {};
}

bool make_folder(const std::string& path) {
  return mkdir(path.c_str(), 0755) == 0 || errno == EEXIST;
}

}  // namespace

// `36 23 0:33 / /sys/fs/cgroup/memory rw - cgroup cgroup rw,memory`
Cgroups::Cgroups(std::string_view mountinfo, std::string root) : root_(std::move(root)) {
  for (const std::string& line : words_of(mountinfo, '\n')) {
    const std::size_t dash = line.find(" - ");
    if (dash == std::string::npos) continue;
    const std::vector<std::string> place = words_of(std::string_view(line).substr(0, dash), ' ');
    const std::vector<std::string> type = words_of(std::string_view(line).substr(dash + 3), ' ');
    if (place.size() < 5 || type.size() < 3) continue;
    if (type[0] == "cgroup2" && second_.empty()) second_ = place[4];
    if (type[0] != "cgroup") continue;
    for (const std::string& option : words_of(type[2], ',')) first_.emplace(option, place[4]);
  }
}

Result<Cgroups::Controller> Cgroups::enable(const std::string& controller) const {
  if (const auto mount = first_.find(controller); mount != first_.end()) {
    const std::string folder = mount->second + "/" + root_;
    if (make_folder(folder)) return Controller{folder, 1};
    return refuse(folder + ": " + strerror(errno));
  }
  if (second_.empty()) return refuse("cgroup controller " + controller + " is not mounted");
  const auto there = words_of(read_file(second_ + "/cgroup.controllers").value_or(""), ' ');
  const std::string folder = second_ + "/" + root_;
  if (!make_folder(folder)) return refuse(folder + ": " + strerror(errno));
  // Version 2 does this without a controller, for every cgroup.
  if (controller == "freezer" || controller == "devices") return Controller{folder, 2};
  const bool known = std::any_of(there.begin(), there.end(), [&](const std::string& name) {
    return name.substr(0, name.find('\n')) == controller;
  });
  if (!known) return refuse("the kernel has no cgroup controller " + controller);
  for (const std::string& above : {second_, folder}) {
    TRY(enable_in_children(above, controller));
  }
  return Controller{folder, 2};
}

// `4:memory:/docker/1f2e`, or `0::/docker/1f2e` with version 2.
std::optional<Cgroups::Place> Cgroups::find(const std::string& controller,
                                            std::string_view memberships) const {
  const auto first = first_.find(controller);
  const bool second = first == first_.end();
  const std::string& mount = second ? second_ : first->second;
  for (const std::string& line : words_of(memberships, '\n')) {
    const std::size_t names = std::min(line.find(':'), line.size() - 1) + 1;
    const std::size_t path = line.find(':', names);
    if (path == std::string::npos || mount.empty()) continue;
    const auto its = words_of(std::string_view(line).substr(names, path - names), ',');
    if (second ? !its.empty() : std::find(its.begin(), its.end(), controller) == its.end())
      continue;
    const std::string folder = mount + line.substr(path + 1);
    return Place{{folder.substr(0, folder.rfind('/')), second ? 2 : 1}, folder};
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

int Cgroups::event(const std::string& folder, const std::string& file, const std::string& which) {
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
  const std::string folder = controller.folder + "/" + container;
  const auto there = std::find_if(plan.cgroups.begin(), plan.cgroups.end(),
                                  [&](const auto& cgroup) { return cgroup.folder == folder; });
  if (there != plan.cgroups.end()) return *there;
  return plan.cgroups.emplace_back(ContainerPlan::Cgroup{.folder = folder, .settings = {}});
}

const ContainerPlan::Cgroup* find_cgroup(const Cgroups::Controller& controller,
                                         const ContainerPlan& plan) {
  for (const ContainerPlan::Cgroup& cgroup : plan.cgroups) {
    if (cgroup.folder.starts_with(controller.folder + "/")) return &cgroup;
  }
  return nullptr;
}

}  // namespace meseta
