// Cgroups finds and enables the cgroup controllers of this machine, for cgroups version 1 and 2.
//
//     version 1   a hierarchy per controller    /sys/fs/cgroup/memory/HOME/ROOT/CONTAINER
//     version 2   one for all controllers       /sys/fs/cgroup/HOME/ROOT/CONTAINER
//
// A machine can have controllers of both versions, but each controller belongs to only one version.
// HOME is the agent's CgroupHome (cgroup_home.hpp), and ROOT is the constructor's `root`. If HOME
// is a systemd scope, the path has no ROOT.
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
    std::string folder;  // The parent folder of the cgroups of all containers.
    int version = 1;
    // The mount point of the controller's hierarchy. If empty, the cgroups of containers are
    // searched for only in `folder`.
    std::string hierarchy;
    // Creates `folder` again. This function is set only if the folder can disappear.
    std::function<void()> recreate;
  };

  // Finds the cgroup mounts in `mountinfo`, which is the text of /proc/self/mountinfo.
  Cgroups(std::string_view mountinfo, std::string root, CgroupHome home = {});

  // Creates the parent folder for the cgroups of containers, and enables `controller` there.
  // Returns an error if there is no such controller, or if the kernel refuses.
  [[nodiscard]] Result<Controller> enable(const std::string& controller) const;

  // Membership is the cgroup of a process for one controller. find() reads it from `memberships`,
  // the text of /proc/PID/cgroup, and returns nullopt if the process has no cgroup for that
  // controller.
  struct Membership {
    Controller controller;  // The controller, whose `folder` is the parent of the cgroup.
    std::string folder;
  };
  [[nodiscard]] std::optional<Membership> find(const std::string& controller,
                                               std::string_view memberships) const;

  // Returns the folder of the cgroup that /proc/PID/cgroup lists as `path`. Returns an empty string
  // if that cgroup is not mounted.
  [[nodiscard]] std::string folder_of(const std::string& controller, const std::string& path) const;

  // Returns the number at the beginning of the file, or nullopt if there is no number.
  [[nodiscard]] static std::optional<std::uint64_t> read_number(const std::string& path);
  // Returns the number after `key` in a file whose lines have the form `key number`, or nullopt if
  // the key is missing.
  [[nodiscard]] static std::optional<std::uint64_t> read_number(const std::string& path,
                                                                std::string_view key);
  // Writes `value` to a cgroup file. If the kernel refuses the value, the old value stays and no
  // error is reported.
  static void write(const std::string& path, const std::string& value);
  // Returns an eventfd that counts events of a version 1 cgroup: the events of `file`, such as
  // `memory.oom_control`, and the removal of the cgroup. Returns -1 if the kernel refuses.
  [[nodiscard]] static int open_eventfd(const std::string& folder, const std::string& file,
                                        const std::string& which = "");

 private:
  struct Mount {
    std::string folder;
    // The path of the cgroup that is mounted at `folder`. It is empty for the root cgroup.
    std::string top;
  };
  [[nodiscard]] Result<Controller> enable_v2(const std::string& controller) const;

  // The mounts of cgroups version 1, by the name of the controller.
  std::map<std::string, Mount, std::less<>> v1_mounts_;
  // The mount of cgroups version 2. Its `folder` is empty if there is no such mount.
  Mount v2_mount_;
  std::string root_;
  CgroupHome home_;
};

// Returns the plan's entry for the container's cgroup in the hierarchy of `controller`. Adds the
// entry if the plan does not have it yet.
[[nodiscard]] ContainerPlan::Cgroup& cgroup_in(const Cgroups::Controller& controller,
                                               const std::string& container, ContainerPlan& plan);
// Returns the container's cgroup for `controller`, or null if the plan has no such cgroup.
[[nodiscard]] const ContainerPlan::Cgroup* find_cgroup(const Cgroups::Controller& controller,
                                                       const ContainerPlan& plan);

}  // namespace meseta
