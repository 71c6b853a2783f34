// Checks are the health checks and other checks of tasks that run at the moment.
//
// A command runs in the task's container (init/exec_in_container.hpp), and ends before the
// container counts as ended.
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
  // `program`: path of meseta-init.
  Checks(Reactor& reactor, std::string program) : reactor_(reactor), program_(std::move(program)) {}

  // `init`: pid of the container's init. Calls `answer` once, unless the container ends: within
  // `timeout` and a moment, or at any time if that is 0. `output`: see
  // Containerizer::check_quietly(); null: it goes to the task's `stderr`.
  void begin(int init, const api::Check& check, Duration timeout,
             const std::shared_ptr<std::string>& output, CheckAnswer answer);
  // The container has ended. Calls `ended` when none of its commands is left.
  void end(int init, std::function<void()> ended);
  // The same, but blocks until then.
  void end_now(int init);

 private:
  struct Command {
    int init = 0;                    // Of its container.
    Duration timeout;                // 0: none.
    std::future<Result<int>> start;  // Valid until the command has been started.
    int pid = 0;
    CheckAnswer answer;           // None: the container has ended.
    std::function<void()> ended;  // Waits for the end of this command.
  };

  void ask_to_end(std::uint64_t number);
  void kill_after(Duration span, std::uint64_t number);
  void begun(std::uint64_t number);
  void finish(std::uint64_t number, std::optional<std::int32_t> value);
  [[nodiscard]] std::map<std::uint64_t, Command>::iterator first_of(int init);

  Reactor& reactor_;
  std::string program_;
  std::map<std::uint64_t, Command> commands_;
  std::uint64_t begun_ = 0;
};

}  // namespace meseta
