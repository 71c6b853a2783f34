// Containerizer is one way to run tasks in containers, such as `mesos` or `process`.
//
//     prepare --> launch ----> started ------------------> ended ----> destroy
//                   |  wait, check, update, usage, status, kill  |
//     (next agent) recover --> started ------------------> ended ----> destroy
//
// A container has an id (ContainerConfig) and a folder (TaskFolder). The launcher creates the
// folder before launch(). The containerizer stores there whatever the next agent process needs to
// recover the container.
//
// Every implementation must follow these rules:
//   1. All functions except prepare(), destroy_now() and forget() are called on the reactor's
//      thread and return at once. Slow work is done in the background or by another daemon. A
//      callback is called on the reactor's thread, after the function that took it has returned.
//   2. `started` is called at most once, and before `ended`. The `ended` of each wait() is called
//      once: when no process of the container is left, or when the launch or recovery has failed.
//   3. Every function may be called as soon as launch() or recover() has returned, even while the
//      container is still being created. kill() and destroy() then stop it as soon as possible.
//   4. A container whose folder was created with `outlives` keeps running without the agent's
//      process. Until it is destroyed, recover() can find out whether and how it ended.
//   5. destroy() removes everything that was created for the container, and the folder last, so
//      that the next agent process finds the folder as long as anything is left. destroy() may be
//      called again while it is in progress.
//   6. For a container that is unknown or has ended, all functions except destroy() only call their
//      callback. The exception is check(), which does not call back after the container has ended.
//   7. While the agent's process shuts down, the reactor does not run. launch(), wait() and kill()
//      may still be called then. Each such call is followed by forget(), which completes it.
#pragma once

#include <any>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "api/check.hpp"
#include "backends/linux/containers/containerizers/container_launch.hpp"

namespace meseta {

class Containerizer {
 public:
  template <class... Values>
  using Callback = std::function<void(Values...)>;
  using Ids = std::vector<std::string>;

  struct Callbacks {
    // Receives the steps of the launch as soon as they are done.
    Callback<const ContainerSteps&> progress;
    Callback<> started;  // Called when the task's program has started.
  };

  Containerizer() = default;
  Containerizer(const Containerizer&) = delete;
  Containerizer& operator=(const Containerizer&) = delete;
  virtual ~Containerizer() = default;

  // Returns the containerizer's name, as it appears in --containerizers and in task folders.
  [[nodiscard]] virtual std::string_view name() const = 0;
  // Returns the path of the program that supervises each container and runs commands in it, such as
  // meseta-init.
  [[nodiscard]] virtual const std::string& init_program() const = 0;

  // Decides whether this containerizer can run the container, and plans how. This function has no
  // side effects, and any thread may call it.
  [[nodiscard]] virtual Preparation prepare(const ContainerConfig& container) const = 0;
  // Starts the container. `plan` comes from the Preparation that accepted the container.
  virtual void launch(ContainerLaunch launch, std::any plan, Callbacks callbacks) = 0;
  // Takes over the container that an earlier agent process has launched with this task folder.
  virtual void recover(const TaskFolder& folder, Callbacks callbacks) = 0;

  // Calls `ended` when the container has ended. Several callers may wait for the same container, at
  // any time from the return of launch() or recover() until the container's end.
  virtual void wait(const std::string& id, Callback<const ContainerEnd&> ended) = 0;
  // Changes the resources of the container. If there are several updates, the last one wins.
  virtual void update(const std::string& id, const ContainerConfig& resources) = 0;
  // Calls `done` with the resource usage of each container in `ids`. An entry is nullopt if the
  // container is unknown or has no process yet.
  virtual void usage(const Ids& ids, Callback<std::vector<std::optional<ContainerUsage>>> done) = 0;
  // Works like usage(), but may skip disks and networks, which are the most expensive to measure.
  virtual void cheap_usage(const Ids& ids,
                           Callback<std::vector<std::optional<ContainerUsage>>> done) {
    usage(ids, std::move(done));
  }
  virtual void status(const Ids& ids,
                      Callback<std::vector<std::optional<ContainerStatus>>> done) = 0;
  // Returns what status() would report for the container if that is known without waiting, and
  // nullopt otherwise.
  [[nodiscard]] virtual std::optional<ContainerStatus> known_status(
      const std::string& /*id*/) const {
    return std::nullopt;
  }
  // Runs `check` for the container and calls `answer` with the result within `timeout`, where 0
  // means no limit. `answer` is not called after the container has ended. The result is nullopt if
  // the check got no answer or the container is unknown. A check command runs inside the container,
  // and the container does not count as ended until the command has ended.
  virtual void check(const std::string& id, const api::Check& check, Duration timeout,
                     Callback<std::optional<std::int32_t>> answer) = 0;
  // Works like check(), but writes nothing to the task's output files. Instead, before `answer` is
  // called, `output` receives the end of the command's output, or the beginning of the body of an
  // HTTP error response.
  virtual void check_quietly(const std::string& id, const api::Check& asked, Duration timeout,
                             const std::shared_ptr<std::string>& /*output*/,
                             Callback<std::optional<std::int32_t>> answer) {
    check(id, asked, timeout, std::move(answer));
  }

  // Asks the container to stop, and kills it after `grace`, even if the agent is not running by
  // then.
  virtual void kill(const std::string& id, Duration grace) = 0;
  // Kills the container if it still runs, removes everything that is left of it, and then calls
  // `done`. The `ended` callbacks of wait() are called before `done`.
  virtual void destroy(const TaskFolder& folder, Callback<const ContainerSteps&> done) = 0;

  // Destroys the container and blocks until that is done. This function is for the startup and
  // shutdown of the agent's process, when no reactor runs that could call back. Any thread may call
  // it, but only for a container that the containerizer does not track, for example after forget().
  virtual void destroy_now(const TaskFolder& folder) const = 0;
  // Removes the containers of the agent in `work` that have no task folder, because their removal
  // failed when the folder was removed. Any thread may call this function.
  virtual void remove_orphans(const std::string& /*work*/) const {}
  // Stops tracking the container because the agent's process is ending. No callback is called
  // afterwards. The container keeps running, and a launch that has begun is completed. Returns when
  // the next agent process would be able to recover the container.
  virtual void forget(const std::string& id) = 0;
};

}  // namespace meseta
