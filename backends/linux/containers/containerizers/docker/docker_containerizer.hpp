// DockerContainerizer runs containers by the Docker engine, each with a meseta-docker beside it.
//
// That one speaks for the container as a meseta-init does, so that all else is the same: recovery,
// the end with the agent, limits of the output. It also removes the container. EngineWorker does
// that if it could not.
#pragma once

#include <string>

#include "backends/linux/containers/containerizers/docker/engine_worker.hpp"
#include "backends/linux/containers/containerizers/docker/request.hpp"
#include "backends/linux/containers/containerizers/docker/rescue_processes.hpp"
#include "backends/linux/containers/containerizers/init_containerizer.hpp"

namespace meseta {

class DockerContainerizer final : public InitContainerizer {
 public:
  // `keeper`: path of meseta-docker.
  DockerContainerizer(Reactor& reactor, std::string keeper, const DockerOptions& options);

  [[nodiscard]] Preparation prepare(const ContainerConfig& container) const override;
  void launch(ContainerLaunch launch, std::any plan, Callbacks callbacks) override;
  void recover(const TaskFolder& folder, Callbacks callbacks) override;
  void wait(const std::string& id, Callback<const ContainerEnd&> ended) override;
  void kill(const std::string& id, Duration grace) override;
  void update(const std::string& id, const ContainerConfig& resources) override;
  void destroy(const TaskFolder& folder, Callback<const ContainerSteps&> done) override;
  void destroy_now(const TaskFolder& folder) const override;
  void sweep(const std::string& work) const override;

 private:
  [[nodiscard]] std::string socket_of(const TaskFolder& folder) const;

  DockerOptions options_;
  mutable EngineWorker worker_{options_};
  RescueProcesses rescues_;
};

}  // namespace meseta
