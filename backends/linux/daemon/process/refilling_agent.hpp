// A RefillingAgent is an Agent that also serves refills: requests to rewrite files in a task's
// sandbox and signal its program (api/refill.hpp). Refills do not change the engine's state.
//
// It also reports to the scheduler of a service why a new instance fails its first health checks
// (api/early_check.hpp).
//
// Only one refill runs for a task at a time, and only the newest later request waits for it. A
// refill that fails is logged and not answered, so the framework repeats it. The ticket number of
// the latest refill is stored in the task's folder.
//
// A program such as HAProxy can lose a signal while it still handles the previous one. So the next
// refill waits for one second, and for up to five seconds while the program is busy.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "api/refill.hpp"
#include "backends/linux/containers/launcher/host_launcher.hpp"
#include "backends/linux/daemon/process/daemon_services.hpp"
#include "engine/agent/agent.hpp"

namespace meseta {

class RefillingAgent final : public Agent {
 public:
  // Creates the agent and adds it to the event loop. The reactor must not run after this object or
  // `launcher` has been destroyed.
  RefillingAgent(Options options, const DaemonServices& services, const HostLauncher& launcher)
      : Agent(std::move(options)),
        services_(services),
        launcher_(launcher),
        node_(services.reactor.loop().add(*this)) {}

  [[nodiscard]] NodeId node() const { return node_; }
  void handle(const Event& event, Time now, Outbox& out) override;

 private:
  struct Request {
    SessionId session;
    api::Refill refill;
  };

  // The state of a task whose health checks have all failed since it started.
  struct EarlyChecks {
    Time first;
    Time reported_at;
    // The failure that was last reported to the scheduler. Empty if none has been reported yet.
    std::string failure;
  };

  void report_early_check(const TaskChecked& check, Time now, Outbox& out);
  void serve(const TaskId& task, Request request);
  void finish(const TaskId& task, const Request& request, const Result<std::vector<int>>& result);
  void await_receivers(const TaskId& task, const std::vector<int>& receivers, Duration left);
  void serve_next(const TaskId& task);

  DaemonServices services_;
  const HostLauncher& launcher_;
  NodeId node_;
  // The tasks that have a refill in progress, each with the request that waits next, if any.
  std::map<TaskId, std::optional<Request>> busy_;
  // The latest refill failure. It is kept so that a repeated failure is logged once.
  std::string failure_;
  SessionId master_session_;
  // The failed early checks of each task. The value is nullopt once a check has passed, or if the
  // task is not an instance of a service.
  std::map<TaskId, std::optional<EarlyChecks>> early_checks_;
};

}  // namespace meseta
