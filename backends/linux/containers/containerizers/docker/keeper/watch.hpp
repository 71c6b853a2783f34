// Watch stays with a running container until it has ended, and writes its output to the task's
// files.
//
// If the engine restarts meanwhile, it looks for the container again: engines can keep containers
// running (`live-restore`). It also watches the container's first process, so that the task ends
// and can be killed while the engine is away, hangs, or has missed the end.
//
// That process may be hidden: it has just ended, or is in another PID namespace. Then the engine
// has to confirm at intervals that the container runs.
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

class Watch {
 public:
  Watch(DockerEngine& engine, Launched container, const init::OutputWriters& to);

  struct End {
    std::optional<int> code;       // The exit code. None: the engine has not told it.
    bool killed = false;           // The end was asked for.
    bool engine_was_away = false;  // True if the end was found only after a connection had broken.
  };
  [[nodiscard]] End run(const sigset_t& signals, init::AgentWatch agent, const init::Output& files);

 private:
  using Clock = std::chrono::steady_clock;

  [[nodiscard]] std::optional<HttpCall> begin(const char* method, const std::string& what);
  void serve_calls(Clock::time_point until, int signals);
  void copy_output();
  void read_exit();
  void find_again();
  void hear(const siginfo_t& asked);
  void kill(bool now);
  void signal_first(bool now);
  void limit_wait();
  void wait_for_exit();
  [[nodiscard]] std::chrono::nanoseconds timeout() const;

  DockerEngine& engine_;
  std::string id_;
  Descriptor process_;              // A pidfd of the first process; negative: not known, or ended.
  std::optional<HttpCall> output_;  // None: the container has closed it.
  std::optional<HttpCall> exit_;    // Answered when the container has ended.
  std::optional<HttpCall> state_;   // Asked instead, after the engine was away.
  std::vector<HttpCall> kills_;
  std::string lost_;         // When the engine went away; empty: it is there.
  Clock::time_point retry_;  // When to ask for the state again.
  Clock::time_point deadline_ = Clock::time_point::max();  // For the engine to tell the end.
  Streams streams_;
  int stop_signal_;
  ShellStop shell_;
  bool signaled_ = false;  // `shell_` has sent the stop signal.
  init::Grace grace_;
  bool forced_ = false;  // It gets no more time to end.
  bool dead_ = false;    // Its first process has ended.
  bool hidden_ = false;  // Its first process was not found.
  bool ended_ = false;   // The engine has told the end.
  End end_;
};

}  // namespace meseta::docker
