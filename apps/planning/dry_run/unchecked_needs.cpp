#include "planning/dry_run/unchecked_needs.hpp"

#include <algorithm>
#include <vector>

#include "services/abilities/needs.hpp"

namespace meseta::planning {

namespace {

using Needs = std::set<std::string>;

void add_user(const std::string& user, const services::ClusterAbilities& agents, Needs& needs) {
  const auto runs_as_user = [&](const auto& group) { return group.abilities.user == user; };
  if (!user.empty() && user != "root" && !std::ranges::all_of(agents.groups, runs_as_user))
    needs.insert("the user " + user);
}

void add_secrets(const std::vector<services::NamedText>& environment, Needs& needs) {
  for (const services::NamedText& one : environment) {
    if (one.reference) needs.insert("the agent secret " + one.text);
  }
}

// Adds the paths and devices that must exist on the agent. For a task without an image, the agent
// creates neither the source nor the target of a mount.
void add_paths(const services::TaskSpec& task, Needs& needs) {
  const auto add_target = [&](const std::string& path) {
    if (task.image.empty() && path.starts_with('/')) needs.insert("the mount point " + path);
  };
  const char* const unless = task.image.empty() ? "" : ", unless the agent can create it";
  add_target(task.data.path);
  for (const services::Volume& volume : task.volumes) {
    add_target(volume.inner);
    if (volume.host.starts_with('/')) needs.insert("the host path " + volume.host + unless);
  }
  for (const services::Volume& device : task.container.devices) {
    needs.insert("the device " + device.host);
    if (device.read_only) needs.insert("a cgroup that makes " + device.host + " read-only");
  }
  for (const auto& [path, part] : task.container.subpaths)
    needs.insert("the folder " + part + " in the data at " + path);
}

// Adds the capabilities, rlimits and sysctls that the container asks for. An agent can grant only
// the rights that its own process has.
void add_rights(const services::ContainerSettings& container, Needs& needs) {
  for (const std::string& name : container.capabilities)
    needs.insert("the agent's permission to grant the capability " + name);
  for (const services::ContainerSettings::Rlimit& limit : container.rlimits)
    needs.insert("the agent's permission to set the limit " + limit.name + " as high as requested");
  for (const auto& [name, value] : container.sysctls)
    needs.insert("a kernel that accepts the sysctl " + name + " with its value");
}

}  // namespace

std::set<std::string> unchecked_needs(const services::Service& service,
                                      const services::ClusterAbilities& agents) {
  const services::TaskSpec& task = service.target.task;
  Needs needs;
  // A task with an image runs as the image's user, unless the task names a different user.
  add_user(task.user.empty() && task.image.empty() ? service.default_user : task.user, agents,
           needs);
  add_secrets(task.environment, needs);
  add_paths(task, needs);
  add_rights(task.container, needs);
  // If the digest is known, an image registry has supplied it, so the image is known to exist.
  if (!task.image.empty() && service.target.image.digest.empty())
    needs.insert("the image " + task.image);
  for (const auto* const companions : {&task.sidecars, &task.before}) {
    for (const services::Companion& one : *companions) {
      add_user(one.user, agents, needs);
      add_secrets(one.environment, needs);
      if (!one.image.empty() && one.image != task.image) needs.insert("the image " + one.image);
    }
  }
  // A numeric user id works without an account in the image, so only a user name must exist.
  const std::string& image_user = task.container.user;
  if (image_user != "root" && image_user.find_first_not_of("0123456789:") != std::string::npos)
    needs.insert("the user " + image_user + " in its image");
  if (services::names_network(task)) needs.insert("the network " + task.network);
  // The URIs are not shown, because a URI can contain a password.
  if (!task.uris.empty()) needs.insert("the files listed in `uris`");
  return needs;
}

}  // namespace meseta::planning
