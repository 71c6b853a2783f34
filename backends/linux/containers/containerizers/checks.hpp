// Checks runs the health checks and other checks of tasks, and tracks the check commands that are
// currently running.
//
// A check command runs in the task's container (init/exec_in_container.hpp). The container does not
// count as ended until its check commands have ended.
#pragma once

#include <cstdint>
#include <functional>
#include <future>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "backends/linux/io/net/port_check.hpp"
#include "backends/linux/io/reactor/reactor.hpp"
#include "engine/base/result.hpp"

namespace meseta {

class Checks {
 public:
  // `program` is the path of meseta-init.
  Checks(Reactor& reactor, std::string program) : reactor_(reactor), program_(std::move(program)) {}

  // Starts `check` for the container whose meseta-init has the pid `init`. Calls `answer` once with
  // the result, unless the container ends first. The call comes at most a few seconds after
  // `timeout`, and a timeout of 0 means no limit. `output` receives the check's output as in
  // Containerizer::check_quietly(). If `output` is null, the output goes to the task's `stderr`.
  void begin(int init, const api::Check& check, Duration timeout,
             const std::shared_ptr<std::string>& output, CheckAnswer answer);
  // Stops the check commands of a container that has ended, and calls `ended` when none of them is
  // left. `init` is the pid of the container's meseta-init.
  void end(int init, std::function<void()> ended);
  // Stops the check commands of the container whose meseta-init has the pid `init`, and blocks
  // until they have ended.
  void end_now(int init);

 private:
  struct Command {
    int init = 0;      // The pid of the meseta-init of the command's container.
    Duration timeout;  // The check's timeout, or 0 for no limit.
    // Yields the command's pid. The future is valid until the command has been started.
    std::future<Result<int>> start;
    int pid = 0;
    CheckAnswer answer;  // Receives the check's result. It is null if the container has ended.
    // The callback of end() that is waiting for this command to end, or null.
    std::function<void()> ended;
  };

  void request_stop(std::uint64_t number);
  void kill_after(Duration span, std::uint64_t number);
  void on_started(std::uint64_t number);
  void finish(std::uint64_t number, std::optional<std::int32_t> value);
  [[nodiscard]] std::map<std::uint64_t, Command>::iterator first_of(int init);

  Reactor& reactor_;
  std::string program_;
  std::map<std::uint64_t, Command> commands_;
  std::uint64_t last_number_ = 0;
};

}  // namespace meseta
