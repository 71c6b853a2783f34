#include "backends/linux/containers/containerizers/docker/namespaces.hpp"

#include "backends/linux/containers/isolators/ipc_namespace.hpp"
#include "engine/base/try.hpp"

namespace meseta::docker {

Result<void> set_namespaces(const ContainerConfig& container, DockerBody& body) {
  // A task of a task group asks to share its executor's PID namespace. Docker can only offer the
  // host's namespace, which would show the task more processes than it has asked for.
  if (container.spec.share_pid_namespace && !container.parent.empty()) {
    return refuse(
        "container.linux_info.share_pid_namespace: Docker containers in a task group cannot share "
        "a PID namespace");
  }
  TRY(IpcNamespace::check(container));
  const api::Container& wants = container.spec;
  if (wants.share_pid_namespace) body.host.set_text("PidMode", "host");
  if (wants.share_ipc_namespace) body.host.set_text("IpcMode", "host");
  if (wants.own_ipc_namespace) body.host.set_text("IpcMode", "private");
  if (wants.shared_memory != 0) {
    body.host.set_number("ShmSize", static_cast<std::int64_t>(wants.shared_memory));
  }
  return {};
}

}  // namespace meseta::docker
