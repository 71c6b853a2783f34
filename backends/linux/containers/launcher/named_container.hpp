// NamedContainer is a container that a client of the operator API has launched, or has referred to
// by its id.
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

// A function that reads a container's output. It calls its callback with the next part, which may
// be empty, or with nullopt when there is no more output.
using ReadOutput = std::function<void(std::function<void(std::optional<std::string>)>)>;

struct NamedContainer {
  enum class Kind : std::uint8_t {
    Task,  // The container of a task or of a custom executor.
    Standalone,
    Nested,  // A process inside a Task or Standalone container, which is called its host.
  };

  Kind kind = Kind::Task;
  api::ContainerPath path;
  NodeId agent;
  // The launch request of this container. For a nested container, it is the request of the
  // container that hosts it.
  RunTask run;
  // The started container itself, or for a nested container, the container that hosts it.
  HostLauncher::StartedContainer host;
  std::string user;
  // True if the container runs as its own user instead of the user of the container that hosts it.
  bool other_user = false;
  bool session = false;
  // True for a nested container that outlives the agent. `init` is then the pid of its keeper
  // process (init/nested_keeper.hpp).
  bool outlives_agent = false;
  bool killed = false;
  // The pid of the container's meseta-init, or 0 if the container has not started or has ended.
  int init = 0;
  std::optional<TaskEnded> end;  // How the container ended, or nullopt if it has not ended.

  // The pipe to the container's standard input, or null if there is none or it was closed.
  std::unique_ptr<Pipe> input;
  // The pipe for changes of the terminal's size, if the container has a terminal.
  Descriptor window{-1};
  // The pipe from the standard output of a session, until take_output() takes it.
  std::shared_ptr<Pipe> output;
  std::shared_ptr<Pipe> errors;

  // Called when the container has started, or has ended without starting.
  std::function<void()> launched;
  // Called when the container ends. It is set only while a client is attached to the container's
  // input.
  std::function<void()> input_ended;
  struct Waiter {
    std::function<bool()> has_left;
    std::function<void(const TaskEnded&)> notify;
  };
  std::vector<Waiter> waiters;  // The clients that wait for the container's end.

  [[nodiscard]] TaskId task() const { return {run.framework, run.task->name}; }
  [[nodiscard]] bool has_terminal() const { return window.get() >= 0; }
  // Binds a Task or Standalone container to `started`, and opens the pipes of its terminal, if it
  // has a terminal.
  void connect(Reactor& reactor, const HostLauncher::StartedContainer& started);
  // Opens the named pipes of the container's terminal in `folder`, if it has a terminal.
  void open_terminal(Reactor& reactor, const std::string& folder);
  void resize(api::WindowSize size) const;
  // Sends a signal other than SIGKILL to the container's program. For a Docker container, any
  // signal except SIGTERM is an error.
  [[nodiscard]] Result<void> send_signal(int signal) const;
};

// Returns a reader for the container's output. `file` is STDOUT_FILENO or STDERR_FILENO. For a
// session, the reader gets all output, but it can be taken only once. For other containers, the
// reader gets what they write from now on.
[[nodiscard]] ReadOutput take_output(Reactor& reactor,
                                     const std::shared_ptr<NamedContainer>& container, int file);

}  // namespace meseta
