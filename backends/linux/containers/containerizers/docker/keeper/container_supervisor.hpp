// ContainerSupervisor supervises a running Docker container until it has ended, and writes the
// container's output to the task's files.
//
// If the Docker engine restarts, the supervisor looks for the container again, because an engine
// can keep containers running across a restart (`live-restore`). The supervisor also monitors the
// container's first process directly. So the task can end and be killed even if the engine is down,
// hangs, or has missed the container's exit.
//
// The first process may not be visible, because it has just ended or is in another PID namespace.
// In that case the engine must periodically confirm that the container is running.
#pragma once

#include <chrono>
#include <csignal>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/containers/containerizers/docker/engine.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/launch.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/shell_stop.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/streams.hpp"
#include "backends/linux/containers/init/agent_watch.hpp"
#include "backends/linux/containers/init/grace.hpp"
#include "backends/linux/containers/init/output.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::docker {

class ContainerSupervisor {
 public:
  ContainerSupervisor(DockerEngine& engine, Launched container, const init::OutputWriters& to);

  struct End {
    // The container's exit code, or nullopt if the Docker engine has not reported it.
    std::optional<int> code;
    bool killed = false;  // True if the container was asked to stop.
    // True if the container's end was noticed only after the connection to the engine had broken.
    bool engine_was_lost = false;
  };
  [[nodiscard]] End run(const sigset_t& signals, init::AgentWatch agent, const init::Output& files);

 private:
  using Clock = std::chrono::steady_clock;

  [[nodiscard]] std::optional<HttpCall> begin(const char* method, const std::string& what);
  void poll_calls(Clock::time_point until, int signals);
  void copy_output();
  void read_exit();
  void poll_state();
  void on_signal(const siginfo_t& asked);
  void kill(bool now);
  void signal_first(bool now);
  void update_deadline();
  void wait_for_exit();
  [[nodiscard]] std::chrono::nanoseconds timeout() const;

  DockerEngine& engine_;
  std::string id_;
  // A pidfd for the container's first process. It is negative if that process was not found or has
  // ended.
  Descriptor process_;
  // The request that streams the container's output, or nullopt after the stream has ended.
  std::optional<HttpCall> output_call_;
  // The `wait` request, which the engine answers when the container has ended.
  std::optional<HttpCall> exit_call_;
  // The request for the container's state, which replaces `exit_call_` after the connection to the
  // engine was lost.
  std::optional<HttpCall> state_call_;
  std::vector<HttpCall> kills_;
  // The time at which the connection to the engine was lost, as from engine_time(). Empty while the
  // engine is reachable.
  std::string lost_at_;
  Clock::time_point retry_at_;  // The time at which the container's state is requested again.
  // The time at which the supervisor stops waiting for the engine to report the container's end.
  Clock::time_point deadline_ = Clock::time_point::max();
  Streams streams_;
  int stop_signal_;
  ShellStop shell_;
  bool signaled_ = false;  // True if `shell_` has sent the stop signal.
  init::Grace grace_;
  bool forced_ = false;  // True once the container is being killed without a further grace period.
  bool dead_ = false;    // True if the container's first process has ended.
  bool process_not_found_ = false;  // True if the container's first process was not found.
  bool ended_ = false;              // True if the engine has reported that the container has ended.
  End end_;
};

}  // namespace meseta::docker
