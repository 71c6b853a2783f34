#include "backends/linux/containers/launcher/cgroup_delegation.hpp"

#include <sys/xattr.h>
#include <unistd.h>

#include "backends/linux/containers/common/cgroups.hpp"
#include "backends/linux/containers/launcher/service_unit.hpp"
#include "backends/linux/io/os/percent.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr const char* kSystemdHierarchy = "name=systemd";

std::string parent_cgroup(const std::string& path) { return path.substr(0, path.rfind('/')); }

// Returns true if the cgroup `folder` has one of the extended attributes with which systemd marks a
// delegated cgroup in cgroups version 2.
bool is_marked_delegated(const std::string& folder) {
  const auto has = [&](const char* name) {
    char value = 0;
    return getxattr(folder.c_str(), name, &value, 1) == 1 && value == '1';
  };
  return has("trusted.delegate") || has("user.delegate");
}

Result<CgroupHome> scope_beside(const ServiceUnit& service, const std::string& path,
                                const Cgroups& cgroups, const std::string& root) {
  const std::string scope = root + ".scope";
  if (percent_encoded(scope, "") != scope) {
    return refuse(
        "--cgroups-root: '" + root +
        "' is not a valid systemd scope name; expected letters, digits, '-', '_' and '.'");
  }
  std::string manager = parent_cgroup(path);
  while (manager.ends_with(".slice")) manager = parent_cgroup(manager);
  CgroupHome home{.path = manager + "/" + scope};
  home.start_scope = [service, scope, folder = cgroups.folder_of("", home.path)] {
    return service.start_scope(scope, folder);
  };
  TRY(home.start_scope());
  return home;
}

}  // namespace

Result<CgroupHome> find_cgroup_home(const std::string& root) {
  const std::string memberships = read_file("/proc/self/cgroup").value_or("");
  const Cgroups cgroups(read_file("/proc/self/mountinfo").value_or(""), root);
  std::string path(systemd_path(memberships));
  if (path.ends_with(std::string("/") + CgroupHome::kLeaf)) path = parent_cgroup(path);
  if (path.size() <= 1) return CgroupHome();
  const auto service = ServiceUnit::find(memberships);
  // With `DelegateSubgroup=`, systemd starts the process in a child of the service's cgroup.
  if (service && parent_cgroup(path).ends_with("/" + service->name)) path = parent_cgroup(path);
  const bool is_service = service && path.ends_with("/" + service->name);
  const bool delegated = is_marked_delegated(cgroups.folder_of("", path)) ||
                         (is_service && service->property("Delegate") == "yes");
  if (!delegated) return CgroupHome();
  const bool unified = cgroups.folder_of(kSystemdHierarchy, path) == cgroups.folder_of("", path);
  const bool has_systemd = access("/run/systemd/system", F_OK) == 0;
  if (is_service && unified && has_systemd && !kills_tasks(service->kill_mode())) {
    return scope_beside(*service, path, cgroups, root);
  }
  return CgroupHome{.path = path};
}

}  // namespace meseta
