// NamedContainer is a container that a client of the operator API has launched or named.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "api/agent_call.hpp"
#include "backends/linux/containers/launcher/host_launcher.hpp"
#include "backends/linux/io/reactor/pipe.hpp"

namespace meseta {

// Calls its argument with the next output, which may be empty. None: there is no more.
using ReadOutput = std::function<void(std::function<void(std::optional<std::string>)>)>;

struct NamedContainer {
  enum class Kind : std::uint8_t {
    Task,  // Also a custom executor.
    Standalone,
    Nested,  // A process in a container of the other two kinds, its host.
  };

  Kind kind = Kind::Task;
  api::ContainerPath path;
  NodeId agent;
  RunTask run;                          // Of the host, or of itself, as is
  HostLauncher::StartedContainer host;  // this.
  std::string user;
  bool other_user = false;  // It has a user of its own, instead of that of its host.
  bool session = false;
  bool kept = false;  // True for a nested container that outlives the agent. `init` is its keeper.
  bool killed = false;
  int init = 0;                  // Process id. 0: it has not started, or has ended.
  std::optional<TaskEnded> end;  // None: it has not ended.

  std::unique_ptr<Pipe> input;   // Null: it has none, or not any more.
  Descriptor window{-1};         // The pipe for sizes of its terminal, if it has one.
  std::shared_ptr<Pipe> output;  // Of a session, until take_output().
  std::shared_ptr<Pipe> errors;

  std::function<void()> launched;     // Called when it has started, or has ended before that.
  std::function<void()> input_ended;  // Set while a client is attached to its input.
  struct Waiter {
    std::function<bool()> has_left;
    std::function<void(const TaskEnded&)> tell;
  };
  std::vector<Waiter> waiters;  // For its end.

  [[nodiscard]] TaskId task() const { return {run.framework, run.task->name}; }
  [[nodiscard]] bool has_terminal() const { return window.get() >= 0; }
  // For a container with an init of its own: opens the pipes of its terminal, if it has one.
  void connect(Reactor& reactor, const HostLauncher::StartedContainer& started);
  // Opens the named pipes of its terminal in `folder`, if it has a terminal.
  void open_terminal(Reactor& reactor, const std::string& folder);
  void resize(api::WindowSize size) const;
  // Sends a signal other than SIGKILL to its program. Refused: that is not possible with Docker.
  [[nodiscard]] Result<void> send_signal(int signal) const;
};

// `file`: STDOUT_FILENO or STDERR_FILENO. Of a session all output, but only once. Of other
// containers what they write from now on.
[[nodiscard]] ReadOutput take_output(Reactor& reactor,
                                     const std::shared_ptr<NamedContainer>& container, int file);

}  // namespace meseta
