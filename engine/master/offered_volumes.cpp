#include "engine/master/offered_volumes.hpp"

#include <optional>
#include <utility>

namespace meseta::master {

namespace {

// Returns `named` with the container_path of each volume taken from `total`, or nullopt if no path
// differs.
std::optional<Resources> with_offered_paths(const Resources& named, const Resources& total) {
  std::optional<Resources> changed;
  if (named.simple()) return changed;
  named.for_each([&](const Resource& volume) {
    if (!volume.persistent_volume()) return;
    total.for_each([&](const Resource& known) {
      if (!known.persistent_volume() || known.role() != volume.role()) return;
      Disk disk = *volume.disk;
      disk.container_path = known.disk->container_path;
      if (disk != *known.disk || disk == *volume.disk) return;
      Resource offered = volume;
      offered.disk = known.disk;
      if (!changed) changed = named;
      changed->subtract_saturating(Resources(volume));
      *changed += Resources(offered);
    });
  });
  return changed;
}

}  // namespace

Ref<TaskInfo> with_offered_volumes(const Ref<TaskInfo>& task, const Resources& total) {
  if (!task || !task->resources) return task;
  auto resources = with_offered_paths(*task->resources, total);
  auto executor = with_offered_volumes(task->executor, total);
  if (!resources && executor.same(task->executor)) return task;
  TaskInfo info = *task;
  if (resources) info.resources = make_ref(*std::move(resources));
  info.executor = std::move(executor);
  return make_ref(std::move(info));
}

Ref<ExecutorInfo> with_offered_volumes(const Ref<ExecutorInfo>& executor, const Resources& total) {
  auto resources = executor ? with_offered_paths(executor->resources, total) : std::nullopt;
  if (!resources) return executor;
  ExecutorInfo info = *executor;
  info.resources = *std::move(resources);
  return make_ref(std::move(info));
}

}  // namespace meseta::master
