// A RemoteExecutor is the session of a custom executor with its agent, in any protocol.
//
// Tasks that the executor cannot have fail here in its name, and never reach it.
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

  // Begins a session, in the place of an earlier one.
  void subscribe(SubscribeExecutor call);
  // An update, or a message for the framework.
  void deliver(api::ExecutorCall call);
  // It must precede the destructor while the reactor runs.
  void end_session();

  void send(const Body& message) final;

 protected:
  virtual void write(const Body& message) = 0;
  // Refused: the protocol cannot carry the launch.
  [[nodiscard]] virtual Result<void> can_carry(const LaunchTasks& /*launch*/) const { return {}; }

 private:
  // False: the tasks have failed.
  [[nodiscard]] bool admit(const LaunchTasks& launch);
  void fail(const LaunchTasks& launch, StatusReason reason, const std::string& why);
  [[nodiscard]] Bodies& bodies() const { return host_.reactor.loop().dispatcher().bodies(); }

  Host host_;
  FrameworkId framework_;
  SessionId session_;
};

}  // namespace meseta
