#include "backends/linux/containers/launcher/group_options.hpp"

#include <algorithm>

#include "api/group_labels.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta {

Result<GroupOptions> GroupOptions::of(const TaskInfo& task, const ContainerConfig& container) {
  GroupOptions terms;
  for (const auto& [key, value] : container.labels) {
    const bool orders = key == api::kAfterLabel || key == api::kAfterStartLabel;
    if (!orders && key != api::kSharedSandboxLabel && key != api::kRestartLabel) continue;
    const std::string label = "label " + key + ": " + quote_input(value) + ": ";
    if (!orders && value == "false") continue;
    if (!task.group || container.parent.empty())
      return refuse(label + "allowed only for tasks in a group that uses the default executor");
    if (container.spec.type == api::Container::Type::Docker)
      return refuse(label + "expected a container of type MESOS, not DOCKER");
    if (!orders) {
      if (value != "true") return refuse(label + "expected true or false");
      (key == api::kRestartLabel ? terms.restarts : terms.shares_sandbox) = true;
      continue;
    }
    if (!terms.after.empty()) return refuse(label + "a task can wait for only one other task");
    const auto& names = task.group->tasks;
    if (std::find(names.begin(), names.end(), Text(value)) == names.end())
      return refuse(label + "expected the id of a task in the same group");
    terms.after = value;
    terms.after_start = key == api::kAfterStartLabel;
  }
  return terms;
}

}  // namespace meseta
