// DockerContainerizer runs containers through the Docker engine. Each container is supervised by
// its own meseta-docker process, called its "keeper".
//
// The keeper follows the same protocol as meseta-init, so recovery, stopping with the agent and
// output limits work as for other containers. The keeper also removes its container from the
// engine. If the keeper fails to do that, EngineWorker removes the container.
#pragma once

#include <string>

#include "backends/linux/containers/containerizers/docker/engine_worker.hpp"
#include "backends/linux/containers/containerizers/docker/request.hpp"
#include "backends/linux/containers/containerizers/docker/rescue_processes.hpp"
#include "backends/linux/containers/containerizers/init_containerizer.hpp"

namespace meseta {

class DockerContainerizer final : public InitContainerizer {
 public:
  // `keeper` is the path of meseta-docker.
  DockerContainerizer(Reactor& reactor, std::string keeper, const DockerOptions& options);

  [[nodiscard]] Preparation prepare(const ContainerConfig& container) const override;
  void launch(ContainerLaunch launch, std::any plan, Callbacks callbacks) override;
  void recover(const TaskFolder& folder, Callbacks callbacks) override;
  void wait(const std::string& id, Callback<const ContainerEnd&> ended) override;
  void kill(const std::string& id, Duration grace) override;
  void update(const std::string& id, const ContainerConfig& resources) override;
  void destroy(const TaskFolder& folder, Callback<const ContainerSteps&> done) override;
  void destroy_now(const TaskFolder& folder) const override;
  void remove_orphans(const std::string& work) const override;

 private:
  [[nodiscard]] std::string socket_of(const TaskFolder& folder) const;

  DockerOptions options_;
  mutable EngineWorker worker_{options_};
  RescueProcesses rescues_;
};

}  // namespace meseta
