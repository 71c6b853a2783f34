// Cgroups finds the cgroup controllers of this computer, of version 1 and 2.
//
//     version 1   a hierarchy per controller    /sys/fs/cgroup/memory/HOME/ROOT/CONTAINER
//     version 2   one for all controllers       /sys/fs/cgroup/HOME/ROOT/CONTAINER
//
// A computer can have controllers of both versions, but each controller only in one. HOME is in
// cgroup_home.hpp. If it is a scope, there is no ROOT.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "backends/linux/containers/common/cgroup_home.hpp"
#include "backends/linux/containers/common/plan.hpp"
#include "engine/base/result.hpp"

namespace meseta {

class Cgroups {
 public:
  struct Controller {
    std::string folder;  // Of the cgroups of all containers.
    int version = 1;
    std::string hierarchy;        // Its mount. Empty: all containers are in `folder`.
    std::function<void()> renew;  // Set if the folder can vanish. Makes it again.
  };

  // From `mountinfo`, the text of /proc/self/mountinfo.
  Cgroups(std::string_view mountinfo, std::string root, CgroupHome home = {});

  // Makes the folder for the cgroups of containers. Refused: there is no such controller, or the
  // kernel refuses.
  [[nodiscard]] Result<Controller> enable(const std::string& controller) const;

  // The cgroup of a process for a controller, from the text of /proc/PID/cgroup. None: it has none.
  struct Place {
    Controller controller;  // With the folder above the cgroup.
    std::string folder;
  };
  [[nodiscard]] std::optional<Place> find(const std::string& controller,
                                          std::string_view memberships) const;

  // The folder of a cgroup with this path in /proc/PID/cgroup. Empty: it is not mounted.
  [[nodiscard]] std::string folder_of(const std::string& controller, const std::string& path) const;

  // The number that a file begins with. None: there is no number.
  [[nodiscard]] static std::optional<std::uint64_t> read_number(const std::string& path);
  // The number after `key` in a file of lines `key number`.
  [[nodiscard]] static std::optional<std::uint64_t> read_number(const std::string& path,
                                                                std::string_view key);
  // If the kernel refuses the value, the old one stays.
  static void write(const std::string& path, const std::string& value);
  // A descriptor that counts events of version 1: those of `file`, such as `memory.oom_control`,
  // and the removal of the cgroup. -1: the kernel refuses.
  [[nodiscard]] static int event(const std::string& folder, const std::string& file,
                                 const std::string& which = "");

 private:
  struct Mount {
    std::string folder;
    std::string top;  // The path of the cgroup that is mounted. Empty: the root.
  };
  [[nodiscard]] Result<Controller> enable_second(const std::string& controller) const;

  std::map<std::string, Mount, std::less<>> first_;  // By controller, version 1.
  Mount second_;                                     // Of version 2, if any.
  std::string root_;
  CgroupHome home_;
};

// The container's cgroup for a controller. Adds one to the plan if there is none in that hierarchy.
[[nodiscard]] ContainerPlan::Cgroup& cgroup_in(const Cgroups::Controller& controller,
                                               const std::string& container, ContainerPlan& plan);
// Null: the container has no cgroup for that controller.
[[nodiscard]] const ContainerPlan::Cgroup* find_cgroup(const Cgroups::Controller& controller,
                                                       const ContainerPlan& plan);

}  // namespace meseta
