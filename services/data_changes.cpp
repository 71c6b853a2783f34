#include "services/data_changes.hpp"

#include <algorithm>

namespace meseta::services {

namespace {

Result<std::string> forget_bindings(Service& service, const Change::Subject& subject) {
  const auto is_named = [&](const auto& one) {
    return subject.index.value_or(one.index) == one.index;
  };
  for (const Instance& one : service.instances) {
    if (!is_named(one) || one.phase == Instance::Phase::Lost || one.lost_since != kTimeMax)
      continue;
    return refuse(one.task.str() + " uses its folder on " + one.hostname +
                  "; name another with --index, or stop it first with `meseta scale`");
  }
  const std::size_t count = std::erase_if(service.bindings, is_named);
  if (count == 0) return refuse("'" + service.name + "' has no such folder; see `meseta ps`");
  std::erase_if(service.instances, is_named);
  service.asked = false;
  return "forgets " + std::to_string(count) + (count == 1 ? " folder" : " folders");
}

}  // namespace

Result<void> check_same_data(const Service& service, const TaskSpec& task) {
  const TaskSpec& present = service.target.task;
  const std::string name = "'" + service.name + "'";
  const std::string down = "`meseta down " + service.name + "`";
  if (service.versions == 0 || (task.data.empty() && present.data.empty())) return {};
  if (present.data.empty())
    return refuse(name + " runs without data; remove it first with " + down);
  const auto refusal = [&](const std::string& what) {
    return refuse(name + " has " + what + "; keep that, or start again with " + down +
                  " and `meseta data delete " + service.name + "`");
  };
  if (task.data.empty()) return refusal("data");
  if (service.volumes.empty() && !service.stable) return {};
  if (task.role != present.role) return refusal("its data in the role " + present.role);
  const bool has_folders = !present.container.data_folders.empty();
  if (has_folders && task.container.data_folders.empty()) return refusal("its data in folders");
  if (task.data.folder() != present.data.folder() ||
      has_folders == task.container.data_folders.empty())
    return refusal("its data at " + present.data.path);
  const auto has_size = [&](const DataVolume& one) { return one.megabytes == task.data.megabytes; };
  if (task.data.megabytes == present.data.megabytes ||
      std::all_of(service.volumes.begin(), service.volumes.end(), has_size))
    return {};
  return refusal("volumes of " + std::to_string(present.data.megabytes) + " MB");
}

Result<std::string> drop_data(Service& service, Change::Kind kind, const Change::Subject& subject) {
  const bool forgets = kind == Change::Kind::ForgetData;
  if (!service.bindings.empty()) {
    if (forgets) return forget_bindings(service, subject);
    return refuse("'" + service.name + "' has its data in a folder of " +
                  service.bindings.front().hostname + "; delete that there");
  }
  const auto is_named = [&](const DataVolume& one) {
    return subject.index.value_or(one.index) == one.index;
  };
  std::size_t count = 0;
  for (DataVolume& volume : service.volumes) {
    if (!is_named(volume)) continue;
    const bool used =
        std::any_of(service.instances.begin(), service.instances.end(),
                    [&](const Instance& one) { return one.live() && one.index == volume.index; });
    if (forgets ? used : volume.index < service.terms.instances) {
      return refuse("volume " + std::to_string(volume.index) + " of '" + service.name +
                    "' is in use; stop its instance first with `meseta down` or `meseta scale`");
    }
    ++count;
    if (forgets)
      std::erase_if(service.instances, [&](const Instance& one) {
        return one.index == volume.index && one.phase == Instance::Phase::Lost;
      });
    if (volume.phase == DataVolume::Phase::Creating && !forgets) {
      return refuse("volume " + std::to_string(volume.index) + " of '" + service.name +
                    "' is still being made; try again soon");
    }
    volume.phase = DataVolume::Phase::Deleting;
    volume.abandoned = false;
    volume.asked = kTimeMax;
    volume.refusal.clear();
  }
  if (count == 0) {
    return refuse("'" + service.name + "' has no " +
                  (subject.index ? "volume " + std::to_string(*subject.index) : "data"));
  }
  if (forgets) std::erase_if(service.volumes, is_named);
  service.asked = false;
  return (forgets ? "forgets " : "deletes ") + std::to_string(count) +
         (count == 1 ? " volume" : " volumes");
}

}  // namespace meseta::services
