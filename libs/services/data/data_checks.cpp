#include "services/data/data_checks.hpp"

namespace meseta::services {

Result<void> check_same_data(const Service& service, const TaskSpec& task) {
  const TaskSpec& present = service.target.task;
  const std::string name = "'" + service.name + "'";
  const std::string down = "`meseta down " + service.name + "`";
  const bool has_volumes = !service.volumes.empty() || !service.copies.empty();
  if ((service.versions == 0 && !has_volumes) || (task.data.empty() && present.data.empty()))
    return {};
  if (present.data.empty())
    return refuse(name + " runs without data; remove it first with " + down);
  const auto refusal = [&](const std::string& what) {
    return refuse(name + " has " + what +
                  "; leave that setting unchanged, or rename the service in the file (renaming "
                  "keeps the data). To start again without the data, run " +
                  down + " and `meseta data delete " + service.name + "`");
  };
  if (task.data.empty()) return refusal("data, so it must mount at least one folder of its volume");
  if (!has_volumes && !service.stable) return {};
  if (task.role != present.role) return refusal("its data in the role " + present.role);
  const bool has_folders = !present.container.data_folders.empty();
  if (has_folders && task.container.data_folders.empty()) return refusal("its data in folders");
  if (task.data.folder() != present.data.folder() ||
      has_folders == task.container.data_folders.empty())
    return refusal("its data at " + present.data.path);
  return {};
}

Result<void> check_no_shrinking(const Service& service, const TaskSpec& task) {
  if (task.data.megabytes >= service.target.task.data.megabytes) return {};
  for (const DataVolume& one : service.volumes) {
    if (one.megabytes <= task.data.megabytes) continue;
    return refuse("'" + service.name + "' has volumes of " + std::to_string(one.megabytes) +
                  " MB, which cannot shrink; specify that size, or omit the size");
  }
  return {};
}

}  // namespace meseta::services
