#include "planning/dry_run/unchecked_needs.hpp"

#include <algorithm>
#include <set>

namespace meseta::planning {

namespace {

// A task with an image runs as the user of that image, unless it names another one.
std::set<std::string> users_on_agent(const services::Service& service) {
  const services::TaskSpec& task = service.target.task;
  std::set<std::string> users{task.user.empty() && task.image.empty() ? service.usual_user
                                                                      : task.user};
  for (const auto* const companions : {&task.sidecars, &task.before}) {
    for (const services::Companion& one : *companions) users.insert(one.user);
  }
  users.erase("");
  return users;
}

}  // namespace

std::vector<std::string> unchecked_needs(const services::Service& service,
                                         const services::ClusterAbilities& agents) {
  const services::TaskSpec& task = service.target.task;
  std::vector<std::string> needs;
  for (const std::string& user : users_on_agent(service)) {
    const auto runs_as_user = [&](const auto& group) { return group.abilities.user == user; };
    if (user != "root" && !std::ranges::all_of(agents.groups, runs_as_user))
      needs.push_back("the user " + user);
  }
  // In an image, a number needs no account.
  const std::string& image_user = task.container.user;
  if (image_user != "root" && image_user.find_first_not_of("0123456789:") != std::string::npos)
    needs.push_back("the user " + image_user + " in its image");
  for (const services::Volume& volume : task.volumes) {
    if (volume.host.starts_with('/'))
      needs.push_back("the host path " + volume.host + ", unless the agent can create it");
  }
  for (const services::Volume& device : task.container.devices)
    needs.push_back("the device " + device.host);
  // A URI can contain a password, so none is shown.
  if (!task.uris.empty()) needs.emplace_back("the files of `uris`");
  return needs;
}

}  // namespace meseta::planning
