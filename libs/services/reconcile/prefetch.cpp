#include "services/reconcile/prefetch.hpp"

#include <algorithm>
#include <set>

#include "services/reconcile/instance_launch.hpp"

namespace meseta::services {

namespace {

std::set<std::string> images_of(const TaskSpec& task) {
  std::set<std::string> images{task.image};
  for (const Companion* const one : companions_of(task)) images.insert(one->image);
  images.erase("");
  return images;
}

// Returns the images of `next` that an agent which runs the version `present` may still have to
// pull. `present` can be null.
std::vector<std::string> new_images(const Version* present, const Version& next) {
  std::set<std::string> images = images_of(next.task);
  if (present != nullptr) {
    const bool moves =
        next.image.kind == ImageChoice::Kind::Tag || next.image.digest != present->image.digest;
    for (const std::string& image : images_of(present->task)) {
      if (image != next.task.image || !moves) images.erase(image);
    }
  }
  return {images.begin(), images.end()};
}

}  // namespace

bool awaits_images(Service& service, const Instance& instance, const Version& next, Time now) {
  if (!instance.healthy || instance.draining || instance.version == next.number ||
      instance.stop_request.reason == StopReason::Drain)
    return false;
  auto& all = service.progress.prefetches;
  const auto found = all.find(instance.agent);
  if (found != all.end() && (found->second.version == next.number || found->second.task))
    return !found->second.images.empty();
  std::vector<std::string> images = new_images(service.version(instance.version), next);
  if (images.empty()) return false;
  all[instance.agent] = {.version = next.number,
                         .hostname = instance.hostname,
                         .images = std::move(images),
                         .since = now};
  return true;
}

void forget_prefetches(Service& service) {
  if (service.progress.prefetches.empty()) return;
  const bool fails = service.stage == Service::Stage::Stopped;
  std::set<AgentId> waiting;
  for (const Instance& one : service.instances) {
    if (one.live() && one.version != service.target.number) waiting.insert(one.agent);
  }
  std::erase_if(service.progress.prefetches, [&](const auto& one) {
    const Prefetch& prefetch = one.second;
    if (prefetch.task) return false;
    if (service.version(prefetch.version) == nullptr || service.removed) return true;
    // After a failed update only the stable version is launched, so a prefetch for the target
    // version is not needed. Before that, only the target version needs a prefetch.
    return prefetch.version == service.target.number ? fails || !waiting.contains(one.first)
                                                     : !fails;
  });
}

TaskSpec prefetch_task(const TaskSpec& whole, const std::string& image) {
  return {.image = image,
          .command = "true",
          .resources = "cpus:0.1;mem:128",
          .role = whole.role,
          .user = whole.user,
          .containerizer = whole.is_group() ? TaskSpec::Containerizer::Mesos : whole.containerizer,
          .priority = whole.priority};
}

// A task that failed only because its command could not run still proves the pull, because an image
// need not have a shell.
bool has_pulled(TaskState state, const EndCause& cause) {
  if (state == TaskState::Finished) return true;
  return state == TaskState::Failed && (!cause.at_launch || cause.kind == EndCause::Kind::NoShell);
}

}  // namespace meseta::services
