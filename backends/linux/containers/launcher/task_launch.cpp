#include "backends/linux/containers/launcher/task_launch.hpp"

#include <algorithm>
#include <utility>

#include "api/refill.hpp"
#include "backends/linux/containers/common/framework_file.hpp"
#include "backends/linux/containers/containerizers/confinement.hpp"
#include "backends/linux/containers/launcher/ended_sandboxes.hpp"
#include "backends/linux/containers/launcher/sandbox_files.hpp"
#include "backends/linux/containers/secrets/container_secrets.hpp"
#include "backends/linux/containers/secrets/executor_secrets.hpp"
#include "backends/linux/containers/volumes/data_folders.hpp"
#include "backends/linux/containers/volumes/member_paths.hpp"
#include "backends/linux/containers/volumes/volume_places.hpp"
#include "backends/linux/io/os/fault_point.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

bool asks_for_readable_sandbox(const ContainerConfig& container) {
  return std::any_of(container.labels.begin(), container.labels.end(), [](const auto& label) {
    const auto& [key, value] = label;
    return key == api::kReadableSandboxLabel && value == "true";
  });
}

}  // namespace

std::vector<std::string> TaskLaunch::warnings(const Containerizer& chosen,
                                              const ContainerConfig& container) const {
  if (!is_instance) return containerizers->warnings(chosen, container, fields);
  ContainerConfig unlimited = container;
  unlimited.spec.mem_max.reset();
  unlimited.spec.cpus_max.reset();
  unlimited.spec.processes_max = 0;
  return containerizers->warnings(chosen, unlimited, fields);
}

Result<TaskLaunch::Ready> TaskLaunch::prepare(ContainerSteps& steps) const {
  return steps.run_step("prepare", [&]() -> Result<Ready> {
    auto owner = owner_of(user);
    TRY(owner);
    const auto kept = protect_new_sandboxes();
    const std::string& id = launch.container.id;
    const std::string& parent = launch.container.parent;
    const auto sandbox = parent.empty() ? make_sandbox(place, *owner, id)
                                        : make_member_sandbox(parent, task, *owner, id);
    TRY(sandbox);
    // A task that runs as a different user than the agent needs no readable sandbox, because it
    // keeps its uid in the image and owns the sandbox.
    if (parent.empty() && !*owner && asks_for_readable_sandbox(launch.container))
      TRY(open_to_image_users(*sandbox));
    write_framework_file(place, framework);
    steps.container = container_name(*sandbox);
    fault_point("launch: sandbox made");
    ContainerLaunch ready = launch;
    ready.container.owner = *std::move(owner);
    return prepare_in(*sandbox, std::move(ready));
  });
}

Result<TaskLaunch::Ready> TaskLaunch::prepare_in(const std::string& sandbox,
                                                 ContainerLaunch ready) const {
  ready.container.id = container_name(sandbox);
  ready.container.sandbox = sandbox;
  if (!ready.container.shared_sandbox.empty())
    TRY(make_shared_sandbox(ready.container.shared_sandbox, ready.container.owner));
  TRY(extract_sandbox_files(ready.container.working_sandbox(), ready.command));
  // A standalone container gets no role for secrets, because no master has checked its role.
  auto files = resolve_secrets(ready.sandboxes, place.framework.empty() ? "" : ready.container.role,
                               ready.container, ready.command);
  TRY(files);
  ready.secrets = *std::move(files);
  if (!ready.container.persistent.empty() || names_data_folders(ready.container)) {
    TRY(place_persistent_volumes(ready.container));
    const std::string& parent = ready.container.parent;
    if (!parent.empty()) TRY(MemberPaths::of(ready.container).record_in(parent));
  }
  TRY(hide_files(ready.container));
  if (tokens) {
    ready.variables.push_back("MESOS_EXECUTOR_AUTHENTICATION_TOKEN=" +
                              tokens->issue({place.framework, place.executor, ready.container.id}));
  }
  auto named = NamedVolumes::extract_from(ready.container, containerizers->named_volumes());
  TRY(named);
  auto accepted = containerizers->prepare(ready.container, fields);
  TRY(accepted);
  if (!named->local.empty()) {
    TRY(named->make_local(ready.container, place.framework.empty() ? "" : ready.container.role,
                          std::any_cast<ContainerPlan&>(accepted->plan)));
  }
  const TaskFolder& folder = ready.folder;
  // The folder exists if an earlier task had the same name and its container was not destroyed.
  if (folder.exists()) containerizers->of(folder).destroy_now(folder);
  const auto created = folder.make({.sandbox = sandbox,
                                    .containerizer = std::string(accepted->containerizer->name()),
                                    .outlives_agent = ready.survival.has_value()});
  TRY(created);
  if (const auto kept = secrets && ready.survival ? secrets->store_in(folder) : Result<void>();
      !kept) {
    folder.remove();
    return refuse(kept.error().message);
  }
  fault_point("launch: folder made");
  auto ignored = warnings(*accepted->containerizer, ready.container);
  return Ready{std::move(ready), accepted->containerizer, std::move(accepted->plan),
               *std::move(named), std::move(ignored)};
}

}  // namespace meseta
