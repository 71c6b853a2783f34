// Containerizer is one way to run tasks in containers, such as `mesos` or `process`.
//
//     prepare --> launch ----> started ------------------> ended ----> destroy
//                   |  wait, check, update, usage, status, kill  |
//     (next agent) recover --> started ------------------> ended ----> destroy
//
// A container has an id (ContainerConfig) and a folder (TaskFolder). The launcher makes the folder
// before launch(), and the containerizer keeps there what the next agent's process needs.
//
// What every implementation owes:
//   1. All functions but prepare(), destroy_now() and forget() are called on the reactor's thread
//      and return at once. What takes long is done in the background or by another daemon.
//      Callbacks are called on the reactor's thread, after the function that got them has returned.
//   2. `started` comes at most once, and before `ended`. Each wait() is answered by one `ended`:
//      when no process of the container is left, or when it could not be launched or recovered.
//   3. Every function may be called as soon as launch() or recover() has returned, while the
//      container is still being made. A kill or destroy then ends it as soon as that is possible.
//   4. A container whose folder says `outlives` goes on without the agent's process. Its end, and
//      how it ended, can be recovered until it is destroyed.
//   5. destroy() removes all that was made for the container, and its folder last: as long as
//      anything is left, the next process must find the folder. It may be called again meanwhile.
//   6. For a container that is unknown or has ended, all functions but destroy() do nothing but
//      answer. Only check() does not answer after the end.
//   7. When the agent's process ends, the reactor no longer runs. launch(), wait() and kill() may
//      still be called then, each time followed by forget(), which completes them.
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
    Callback<const ContainerSteps&> progress;  // Steps of the launch, as soon as they are done.
    Callback<> started;                        // The task's program runs.
  };

  Containerizer() = default;
  Containerizer(const Containerizer&) = delete;
  Containerizer& operator=(const Containerizer&) = delete;
  virtual ~Containerizer() = default;

  // As in --containerizers, and in the folders of its containers.
  [[nodiscard]] virtual std::string_view name() const = 0;
  // The path of the program that stays with each container, and runs commands in it.
  [[nodiscard]] virtual const std::string& init_program() const = 0;

  // Decides whether the container can be run, and how. Changes nothing. Any thread may call it.
  [[nodiscard]] virtual Preparation prepare(const ContainerConfig& container) const = 0;
  // `plan`: of the Preparation that accepted the container.
  virtual void launch(ContainerLaunch launch, std::any plan, Callbacks callbacks) = 0;
  // Takes over the container that an earlier process launched.
  virtual void recover(const TaskFolder& folder, Callbacks callbacks) = 0;

  // Several may wait, from when launch() or recover() has returned until the container has ended.
  virtual void wait(const std::string& id, Callback<const ContainerEnd&> ended) = 0;
  // Gives the container other resources. Of several updates the last one counts.
  virtual void update(const std::string& id, const ContainerConfig& resources) = 0;
  // For each id. None: the container is unknown, or there is no process of it yet.
  virtual void usage(const Ids& ids, Callback<std::vector<std::optional<ContainerUsage>>> done) = 0;
  // The same, but it need not measure disks and networks, which cost the most.
  virtual void cheap_usage(const Ids& ids,
                           Callback<std::vector<std::optional<ContainerUsage>>> done) {
    usage(ids, std::move(done));
  }
  virtual void status(const Ids& ids,
                      Callback<std::vector<std::optional<ContainerStatus>>> done) = 0;
  // Of status(), if it is known at once.
  [[nodiscard]] virtual std::optional<ContainerStatus> known_status(
      const std::string& /*id*/) const {
    return std::nullopt;
  }
  // Answers within `timeout` (0: no limit), but not after the container has ended. None: the check
  // got no answer, or the container is unknown. A command runs in the container, and ends before
  // the container counts as ended.
  virtual void check(const std::string& id, const api::Check& check, Duration timeout,
                     Callback<std::optional<std::int32_t>> answer) = 0;
  // The same, but the task's files get no output. Before the answer, `output` gets the end of what
  // a command has written, or the beginning of the body of an HTTP answer that is an error.
  virtual void check_quietly(const std::string& id, const api::Check& asked, Duration timeout,
                             const std::shared_ptr<std::string>& /*output*/,
                             Callback<std::optional<std::int32_t>> answer) {
    check(id, asked, timeout, std::move(answer));
  }

  // Asks the container to end, and ends it after `grace`, also if the agent is gone by then.
  virtual void kill(const std::string& id, Duration grace) = 0;
  // Ends the container if it still runs (`ended` comes first), and removes all that is left of it.
  virtual void destroy(const TaskFolder& folder, Callback<const ContainerSteps&> done) = 0;

  // When an agent's process begins or ends there is no reactor that could call back. Blocks until
  // the container is destroyed. Any thread may call it, of a container that is forgotten.
  virtual void destroy_now(const TaskFolder& folder) const = 0;
  // Removes containers of the agent in `work` that have no folder any more, because they could not
  // be removed with it. Any thread may call it.
  virtual void sweep(const std::string& /*work*/) const {}
  // The agent's process ends, so no callback is called from now on. The container goes on, and a
  // launch that has begun is completed. Returns when the next process could recover the container.
  virtual void forget(const std::string& id) = 0;
};

}  // namespace meseta
