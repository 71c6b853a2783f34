// Launch starts a Docker container: it fetches the task's files, pulls the image, creates the
// container and starts its program.
//
// Each of these steps is reported to the agent (see init_protocol.hpp):
//
//     fetch    fetches the task's files
//     pull     pulls the image, if the engine does not have it
//     mount    creates the container with its volumes, and gives its user access to the sandbox
//     run      starts the program
#pragma once

#include <csignal>
#include <functional>
#include <optional>
#include <string>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/containerizers/docker/engine.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/image_volumes.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/keeper_arguments.hpp"
#include "backends/linux/containers/init/privileges.hpp"

namespace meseta::docker {

// Runs `work`, and appends a line with the name `step`, the duration and any error to `report`.
Result<void> run_timed_step(const char* step, const std::function<Result<void>()>& work,
                            std::string& report);

struct Launched {
  std::string id;  // The container's id in Docker.
  // The host pid of the container's first process, or 0 if that process has already ended.
  int pid = 0;
  std::optional<HttpCall> output;
  bool terminal = false;
  // The signal that asks the container to stop. If empty, SIGTERM is used.
  std::string stop_signal;
};

class Launch {
 public:
  // `signals` contains SIGCHLD and the signals that ask the container to stop. All of them must be
  // blocked. A signal that asks the container to stop also cancels the requests of `engine`.
  Launch(const ContainerPlan& plan, KeeperArguments orders, const init::Ids& owner,
         const sigset_t& signals, DockerEngine& engine)
      : plan_(plan), orders_(orders), owner_(owner), signals_(signals), engine_(engine) {}

  // Runs all steps. Returns the started container, or the reason why its program did not start.
  [[nodiscard]] Result<Launched> run();
  // Returns the lines for the steps that were taken, in the format of the agent's report pipe.
  [[nodiscard]] const std::string& report() const { return report_; }
  // Returns true if a signal asked the container to stop before its program had started.
  [[nodiscard]] bool was_stopped() const { return stopped_; }
  // Returns true if the container may exist in the Docker engine.
  [[nodiscard]] bool created() const { return created_; }

 private:
  Result<void> run_step(const char* step, Result<void> (Launch::*work)());
  Result<void> run_steps();
  Result<void> fetch();
  Result<void> pull();
  Result<void> prepare();
  Result<void> create();
  Result<bool> uncover_data();
  Result<void> join_networks();
  Result<void> grant_user_access();
  Result<void> start();
  Result<void> inspect();
  Result<DockerEngine::Answer> complete(HttpCall& call);
  [[nodiscard]] bool always_pulls() const;
  [[nodiscard]] bool lacks_access() const;
  // Returns the query parameter `&platform=...`, or an empty string if the task names no platform.
  [[nodiscard]] std::string platform_query() const;

  const ContainerPlan& plan_;
  KeeperArguments orders_;
  const init::Ids& owner_;
  const sigset_t& signals_;
  DockerEngine& engine_;
  // The request that creates the container, completed with the contents of the files that
  // parameters name.
  std::string request_;
  std::string report_;
  bool stopped_ = false;
  bool created_ = false;
  bool denied_ = false;  // True if the registry has refused the pull because a login is required.
  // True if the first attempt to create the container showed that the engine lacks the image.
  bool image_missing_ = false;
  // Protects a pulled image from removal until the container has been created.
  Descriptor image_hold_;
  ImageVolumes image_volumes_;
  Launched container_;
};

}  // namespace meseta::docker
