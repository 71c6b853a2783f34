#include "backends/linux/containers/containerizers/container_end.hpp"

#include <utility>

#include "backends/linux/containers/common/leftover_processes.hpp"
#include "backends/linux/containers/containerizers/container_network.hpp"
#include "backends/linux/containers/containerizers/docker/container_processes.hpp"
#include "backends/linux/io/os/fault_point.hpp"

namespace meseta {

namespace {

ContainerEnd end_of(const InitStatus& status) {
  ContainerEnd end{.code = status.code, .killed = status.killed, .message = status.message};
  switch (status.how) {
    case InitStatus::How::Exited:
      end.how = ContainerEnd::How::Exited;
      break;
    case InitStatus::How::Signaled:
      end.how = ContainerEnd::How::Signaled;
      break;
    case InitStatus::How::Unlaunchable:
      end.how = ContainerEnd::How::Unlaunchable;
      break;
  }
  return end;
}

}  // namespace

ContainerEnd read_end(const InitFolder& folder, const std::string& sandbox, int init,
                      const Isolation& isolation, bool alarmed) {
  ContainerPlan plan = folder.plan();
  const auto status = folder.status();
  ContainerEnd end = status ? end_of(*status) : ContainerEnd();
  end.limitation = isolation.limitation(plan, alarmed);
  if (status) {
    // Disconnect the network first, because the container's ports are offered again as soon as its
    // end is reported. If this fails, the error is reported when the rest of the container is
    // removed.
    if (disconnect_network(plan) && !plan.cni.networks.empty()) {
      plan.cni = {};  // This prevents the CNI plugins from running a second time.
      static_cast<void>(folder.write_plan(plan));
    }
    return end;
  }
  // Without a status, meseta-init was killed and could not stop the container's other processes.
  docker::kill_processes(folder.path());
  end.steps = remove_container(plan);
  if (plan.cgroups.empty()) kill_leftover_processes(sandbox, init);
  return end;
}

ContainerSteps remove_ended(const TaskFolder& task, const Isolation& isolation) {
  const InitFolder folder(task.path());
  // Steps are reported only if there is a status. Without a status, read_end() has already removed
  // the container, or the container never existed.
  const bool has_status = folder.status().has_value();
  const ContainerPlan plan = folder.plan();
  ContainerSteps steps = remove_container(plan);
  if (!has_status) steps = {};
  if (!plan.modules.empty()) {
    static_cast<void>(steps.run_step("modules", [&] { return isolation.clean_up(plan); }));
  }
  fault_point("end: container removed");
  task.remove();
  return steps;
}

}  // namespace meseta
