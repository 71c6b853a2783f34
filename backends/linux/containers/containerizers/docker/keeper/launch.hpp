// Launch brings a container to life: its files, its image, the container, and its program.
//
// Each is a step of the report (see init_protocol.hpp):
//
//     fetch    brings the task's files
//     pull     brings the image, if the engine does not have it
//     mount    makes the container, with its volumes, and opens the sandbox to its user
//     run      starts the program
#pragma once

#include <csignal>
#include <functional>
#include <optional>
#include <string>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/containerizers/docker/engine.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/image_volumes.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/orders.hpp"
#include "backends/linux/containers/init/privileges.hpp"

namespace meseta::docker {

// Does the work of a step, and adds its line to the report.
Result<void> take_step(const char* step, const std::function<Result<void>()>& work,
                       std::string& report);

struct Launched {
  std::string id;  // That of the engine.
  int pid = 0;     // Of the first process; 0: it has ended already.
  std::optional<HttpCall> output;
  bool terminal = false;
  std::string stop_signal;  // Empty: SIGTERM.
};

class Launch {
 public:
  // `signals`: SIGCHLD, and those that ask the container to end. All of them are blocked. The
  // latter cancel the requests of `engine`.
  Launch(const ContainerPlan& plan, Orders orders, const init::Ids& owner, const sigset_t& signals,
         DockerEngine& engine)
      : plan_(plan), orders_(orders), owner_(owner), signals_(signals), engine_(engine) {}

  // Refused: why the program does not run.
  [[nodiscard]] Result<Launched> run();
  // Steps that were taken, for the agent.
  [[nodiscard]] const std::string& report() const { return report_; }
  // Whether a signal asked for the end before the program ran.
  [[nodiscard]] bool ended() const { return ended_; }
  // Whether the engine may have the container.
  [[nodiscard]] bool created() const { return created_; }

 private:
  Result<void> take(const char* step, Result<void> (Launch::*work)());
  Result<void> take_steps();
  Result<void> fetch();
  Result<void> pull();
  Result<void> prepare();
  Result<void> create();
  Result<bool> uncover_data();
  Result<void> join_networks();
  Result<void> admit_user();
  Result<void> start();
  Result<void> inspect();
  Result<DockerEngine::Answer> complete(HttpCall& call);
  [[nodiscard]] bool always_pulls() const;
  [[nodiscard]] bool lacks_access() const;
  // `&platform=...`, or nothing.
  [[nodiscard]] std::string platform_query() const;

  const ContainerPlan& plan_;
  Orders orders_;
  const init::Ids& owner_;
  const sigset_t& signals_;
  DockerEngine& engine_;
  std::string request_;  // With the files that parameters name.
  std::string report_;
  bool ended_ = false;
  bool created_ = false;
  bool denied_ = false;    // The registry has refused the pull for lack of a login.
  bool missing_ = false;   // The engine did not have the image.
  Descriptor image_hold_;  // Keeps a pulled image until the container uses it.
  ImageVolumes image_volumes_;
  Launched container_;
};

}  // namespace meseta::docker
