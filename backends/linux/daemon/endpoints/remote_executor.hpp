// A RemoteExecutor is the session between a custom executor and its agent. Subclasses implement the
// v0 and v1 protocols.
//
// If a task cannot be given to the executor, this class reports the task as failed on the
// executor's behalf, and the executor never sees the task.
#pragma once

#include <string>

#include "api/executor.hpp"
#include "backends/linux/containers/launcher/host_launcher.hpp"
#include "backends/linux/daemon/transport/session_router.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

class RemoteExecutor : public RemoteSession {
 public:
  struct Host {
    Reactor& reactor;
    SessionRouter& router;
    HostLauncher& launcher;
    NodeId agent;
  };
  explicit RemoteExecutor(const Host& host) : host_(host) {}

  // Starts a new session with the agent, and ends the previous session if there is one.
  void subscribe(SubscribeExecutor call);
  // Passes the executor's status update or framework message to the agent. Other calls are ignored.
  void deliver(api::ExecutorCall call);
  // Ends the session with the agent, if there is one. While the reactor is running, this must be
  // called before the object is destroyed.
  void end_session();

  void send(const Body& message) final;

 protected:
  virtual void write(const Body& message) = 0;
  // Returns an error if the executor's protocol cannot express this launch. For example, the v0
  // protocol has no task groups.
  [[nodiscard]] virtual Result<void> can_carry(const LaunchTasks& /*launch*/) const { return {}; }

 private:
  // Returns true if the tasks may be sent to the executor. Otherwise reports them to the agent as
  // failed, and returns false.
  [[nodiscard]] bool admit(const LaunchTasks& launch);
  void fail(const LaunchTasks& launch, StatusReason reason, const std::string& why);
  [[nodiscard]] Bodies& bodies() const { return host_.reactor.loop().dispatcher().bodies(); }

  Host host_;
  FrameworkId framework_;
  SessionId session_;
};

}  // namespace meseta
